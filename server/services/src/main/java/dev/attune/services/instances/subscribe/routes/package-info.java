/** Serves subscriptions over HTTP: as server-sent events, and as the effective configuration of an instance. */
@NullMarked
package dev.attune.services.instances.subscribe.routes;

import org.jspecify.annotations.NullMarked;
