/** Judges a restart by the health of the application, and drains it before the stop. Internal to the starter. */
@NullMarked
package dev.attune.spring.restart;

import org.jspecify.annotations.NullMarked;
