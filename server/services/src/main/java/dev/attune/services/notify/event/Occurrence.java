package dev.attune.services.notify.event;

import dev.attune.model.Bytes;
import dev.attune.rollout.record.RolloutRecord;

/** A notification with what the server needs to queue it. */
public sealed interface Occurrence {
    /** Returns the notification for the environment's channels. */
    Notification notification();

    /** An event that needs nothing else. */
    record Plain(Notification notification) implements Occurrence {}

    /**
     * A new release, whose message and kind are stored under another key.
     *
     * @param asRollback the notification to send if it is a rollback
     */
    record Released(Notification notification, Notification asRollback, Bytes releaseKey) implements Occurrence {}

    /**
     * A rejection, which only the first instance announces.
     *
     * @param subject identifies the file
     */
    record Rejected(Notification notification, String subject, long release) implements Occurrence {}

    /** The end of a rollout, which may have a webhook of its own. */
    record RolloutEnded(Notification notification, RolloutRecord rollout) implements Occurrence {}
}
