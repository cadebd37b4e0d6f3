package dev.attune.client.rollout;

import dev.attune.model.rollout.Answer;

/**
 * The result of the update that brought a write. Internal: {@code Config} uses it.
 *
 * @param kind {@code APPLIED}, {@code FAILED} or {@code REJECTED}
 * @param detail see {@link Answer#detail}
 * @param switched whether the process ran without the write before, as opposed to starting with it
 * @param needsRestart whether a key of the update may need a restart
 */
public record Receipt(Answer.Kind kind, String detail, boolean switched, boolean needsRestart) {}
