/** A test application for the {@code @AttuneConfigTest} slice. */
@NullMarked
package dev.attune.spring.sliced;

import org.jspecify.annotations.NullMarked;
