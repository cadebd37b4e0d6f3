package dev.attune.services.base.problems;

import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import java.time.Duration;

/** A problem, and when it was first seen in epoch milliseconds. The leader stores those that last. */
public record DatedProblem(OpenProblem problem, long sinceMillis) {
    /** Longer than an election or the restart of a node. */
    static final long GRACE_MILLIS = Duration.ofMinutes(2).toMillis();

    static final KeyRange STORED = KeyRange.prefix(SystemKeys.of("problem/"));

    /** Returns whether it has lasted long enough for an alert and an event. Advice never has. */
    boolean isLasting(long nowMillis) {
        return problem.finding().severity() == Finding.Severity.PROBLEM
                && (problem.isHarm() || nowMillis - sinceMillis >= GRACE_MILLIS);
    }

    Bytes key() {
        return STORED.start().concat(Bytes.utf8(Digests.sha256(Bytes.utf8(problem.id()))));
    }

    public static DatedProblem decode(KeyValue stored) {
        return Records.read(stored.value(), DatedProblem.class);
    }
}
