/** Compacts the history of keys according to the retention settings. */
@NullMarked
package dev.attune.services.base.compaction;

import org.jspecify.annotations.NullMarked;
