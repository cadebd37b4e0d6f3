/**
 * Validates files against a JSON Schema, in every format that has keys. Pure: remote schemas are never fetched. Regular
 * expressions run in linear time.
 */
@NullMarked
package dev.attune.config.schema;

import org.jspecify.annotations.NullMarked;
