package dev.attune.autopilot.tuning.state;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;

/**
 * The measured response of a metric to a key.
 *
 * @param atMillis when the profile was computed
 * @param by who requested it
 * @param settings the number of key values on which it is based
 * @param r2 the share of the metric's variance that it explains
 * @param spearman how monotonic the metric is in the key, -1..1
 */
public record GainProfile(
        DecisionEntry.Measured model, long atMillis, String by, int settings, double r2, double spearman) {
    public Bytes encode() {
        return Records.write(this);
    }

    static GainProfile decode(Bytes stored) {
        return Records.read(stored, GainProfile.class);
    }
}
