/** Notification channels and deliveries. */
@NullMarked
package dev.attune.api.notify;

import org.jspecify.annotations.NullMarked;
