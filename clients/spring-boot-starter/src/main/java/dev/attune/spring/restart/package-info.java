/** Reports the application's readiness, verifies a restart by its health, and drains it before it stops. Internal to the starter. */
@NullMarked
package dev.attune.spring.restart;

import org.jspecify.annotations.NullMarked;
