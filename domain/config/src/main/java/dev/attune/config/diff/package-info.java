/** The diffs of two versions of a file, by keys and by lines. Pure. */
@NullMarked
package dev.attune.config.diff;

import org.jspecify.annotations.NullMarked;
