/**
 * The memory budget of a node. It limits the memory that the node holds for all callers together to a share of the
 * heap.
 */
@NullMarked
package dev.attune.http.memory;

import org.jspecify.annotations.NullMarked;
