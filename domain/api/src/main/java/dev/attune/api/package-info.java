/**
 * The JSON bodies of the REST API, one package for each subject. The server and the CLI use the same records, and the OpenAPI schemas are
 * derived from them.
 *
 * <ul>
 *   <li>A component without {@code @Nullable} is always present in the JSON.
 *   <li>A null component is omitted if its record has {@code @JsonInclude(NON_NULL)}. Otherwise it is written as {@code null}.
 *   <li>The components of a request are nullable, so that the server can apply defaults and name a missing field in its error.
 *   <li>Clients send settings back as they read them, without the fields that they do not know. So a request without a field keeps the
 *       stored value.
 *   <li>{@code @JsonUnwrapped} puts the fields of a component into the enclosing object.
 *   <li>{@code @JsonPropertyDescription} is copied into the OpenAPI document.
 *   <li>Times are RFC 3339 strings. States and kinds are strings, so that a client can read the values of a newer server.
 *   <li>The records only carry data. They neither validate nor copy it.
 * </ul>
 */
@NullMarked
package dev.attune.api;

import org.jspecify.annotations.NullMarked;
