/** Changes: edits of several files that are reviewed and released together. */
@NullMarked
package dev.attune.api.changes;

import org.jspecify.annotations.NullMarked;
