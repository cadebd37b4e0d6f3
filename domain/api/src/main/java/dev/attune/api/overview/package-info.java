/** Summaries over files, changes, rollouts and policies. */
@NullMarked
package dev.attune.api.overview;

import org.jspecify.annotations.NullMarked;
