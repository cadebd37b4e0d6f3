/** Finds policy files and validates them before release. */
@NullMarked
package dev.attune.services.files.policies;

import org.jspecify.annotations.NullMarked;
