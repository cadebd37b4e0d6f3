/** The data of server-sent events. */
@NullMarked
package dev.attune.api.events;

import org.jspecify.annotations.NullMarked;
