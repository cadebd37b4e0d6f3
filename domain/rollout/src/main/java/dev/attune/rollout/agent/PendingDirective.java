package dev.attune.rollout.agent;

import dev.attune.model.rollout.Directive;

/**
 * A directive to send to a subscription, after every update up to the directive's revision.
 *
 * @param subscription the id that the host assigned
 */
public record PendingDirective(long subscription, Directive directive) {}
