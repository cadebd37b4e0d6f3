/**
 * Authentication and authorization: tokens, users, logins, groups and trust rules. Code belongs here if it establishes who a caller is, or
 * stores what a caller may do. The service of each feature checks those permissions itself.
 *
 * <p>May use {@code base} and {@code files}.
 */
@NullMarked
package dev.attune.services.auth;

import org.jspecify.annotations.NullMarked;
