/** Compares environments and promotes differences. A promotion is a change request, so it passes the release gate. */
@NullMarked
package dev.attune.centre.promotion;

import org.jspecify.annotations.NullMarked;
