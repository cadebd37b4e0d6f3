/** Removes releases that are older than the retention settings of their environment. */
@NullMarked
package dev.attune.services.files.retention;

import org.jspecify.annotations.NullMarked;
