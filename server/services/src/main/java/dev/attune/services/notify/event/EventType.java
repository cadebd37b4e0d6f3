package dev.attune.services.notify.event;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of events that a channel can subscribe to. */
public enum EventType {
    /** The current release of a file changed, or the file was deleted. */
    RELEASE,
    /** The canary (gray) rules of a file changed. */
    CANARY,
    /** A change was submitted for approval. */
    APPROVAL_WAITING,
    /** A change got its last approval. */
    CHANGE_APPROVED,
    /** A release skipped approvals and freezes. */
    EMERGENCY_RELEASE,
    /** Approvals were lowered, or a freeze was removed. */
    RULES_RELAXED,
    /** A reviewer rejected a change. */
    CHANGE_REJECTED,
    /** A scheduled change could not be released. */
    SCHEDULE_FAILED,
    /** A rollout was committed, aborted or rolled back. */
    ROLLOUT_ENDED,
    /** An instance rejected a release. */
    RELEASE_REJECTED,
    /** An instance could not start. */
    START_FAILED,
    /** Most instances of an application died soon after a release. */
    INSTANCES_DIED,
    /** An application is worse since a write, has recovered, or has not recovered after an undo. */
    HARM,
    /** A rollout has paused, and waits for a person. */
    ROLLOUT_WAITING,
    /** A policy raised a {@link TuningAlert}. */
    TUNING_ALERT,
    /** A problem has lasted for two minutes. A channel gets this event only if it names it. */
    PROBLEM;

    /** Returns the name in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the API names of all types. */
    public static List<String> words() {
        return Stream.of(values()).map(EventType::word).toList();
    }
}
