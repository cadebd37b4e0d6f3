/** The memory pools of a node and the permits of heavy requests. {@link dev.attune.http.memory.MemoryBudget} explains the design. */
@NullMarked
package dev.attune.http.memory;

import org.jspecify.annotations.NullMarked;
