/** Warnings and their stable codes. */
@NullMarked
package dev.attune.api.warnings;

import org.jspecify.annotations.NullMarked;
