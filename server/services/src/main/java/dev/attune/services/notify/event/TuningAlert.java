package dev.attune.services.notify.event;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.Locale;

/**
 * A tuning event that people should be notified of. Add {@link #raise()} to the transaction that records the event.
 * Each committed put is sent to the environment's notification channels, so raise an alert once per incident, not once
 * per iteration.
 *
 * @param message one or two sentences for people, without secret values
 */
public record TuningAlert(String environment, String application, String policy, Kind kind, String message) {
    /** The cause of an alert. */
    public enum Kind {
        /** A change of the policy was rolled back. */
        REVERT,
        /** A safety check stopped the policy. */
        TRIP,
        /** The policy cannot reach its goal. */
        LOST_GOAL,
        /** The policy has had no data for a long time. */
        DATA_GAP,
        /** The policy turned a feature off. */
        FLAG_OFF
    }

    /** Returns the operation that raises the alert. It overwrites the policy's last alert of this kind, so use it once per transaction. */
    public Operation raise() {
        String word = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return Operation.Put.of(
                SystemKeys.of(String.join("/", "notify/alert", environment, application, policy, word)),
                Bytes.utf8(message));
    }
}
