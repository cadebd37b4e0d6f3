/** Lists the items that need an operator's attention, across all environments. */
@NullMarked
package dev.attune.workflows.overview;

import org.jspecify.annotations.NullMarked;
