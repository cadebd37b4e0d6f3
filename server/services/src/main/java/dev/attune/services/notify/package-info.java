/**
 * Notifications of releases, approvals, rollouts and tuning alerts, to webhooks and chat. Code belongs here if it turns stored records into
 * messages for people, or sends them. This package has the service that configures them, and its routes.
 *
 * <p>May use {@code base}, {@code files} and {@code instances}.
 */
@NullMarked
package dev.attune.services.notify;

import org.jspecify.annotations.NullMarked;
