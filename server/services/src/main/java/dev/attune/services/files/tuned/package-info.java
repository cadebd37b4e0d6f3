/** The values that tuning policies have set in a file, beside those that its author has declared or pinned. */
@NullMarked
package dev.attune.services.files.tuned;

import org.jspecify.annotations.NullMarked;
