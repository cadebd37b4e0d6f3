/** Validates files without a server. */
@NullMarked
package dev.attune.config.validation;

import org.jspecify.annotations.NullMarked;
