/** The limits that services derive from the size of the heap. */
@NullMarked
package dev.attune.services.base.memory;

import org.jspecify.annotations.NullMarked;
