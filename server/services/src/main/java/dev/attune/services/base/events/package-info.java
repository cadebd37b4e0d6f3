/** Event notifications for the console and other clients. */
@NullMarked
package dev.attune.services.base.events;

import org.jspecify.annotations.NullMarked;
