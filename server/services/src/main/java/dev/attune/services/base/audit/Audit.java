package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditRecord;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.RolloutRecord;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Creates audit records as operations for the audited transactions. Thread-safe. */
public final class Audit {
    private static final int FILES_PER_RECORD = 40;

    private final Clock clock;
    private final String run;
    private final AtomicLong count = new AtomicLong();

    public Audit(Clock clock) {
        this.clock = clock;
        byte[] unique = new byte[6];
        new SecureRandom().nextBytes(unique);
        run = HexFormat.of().formatHex(unique);
    }

    /** Returns the time that a record would get now, in epoch milliseconds. */
    public long millis() {
        return clock.millis();
    }

    /** Returns the operation that writes an audit record. Add it to the transaction that makes the change. */
    public Operation record(String who, String action, String target, String detail) {
        String unique = run + HexFormat.of().toHexDigits((int) count.incrementAndGet());
        AuditRecord record = AuditRecord.of(clock.millis(), unique, who, action, target, detail);
        return Operation.Put.of(AuditRecord.key(record.id()), record.encode());
    }

    /**
     * Returns the records that name the files of a rollout or a change, so that each release is found by its file.
     *
     * @param releases the release of each file; 0 for a deletion
     */
    public List<Operation> recordFiles(String who, String action, Map<Coordinate, Long> releases, String detail) {
        List<String> files = releases.entrySet().stream()
                .map(each -> each.getKey() + (each.getValue() == 0 ? " deleted" : " release " + each.getValue()))
                .toList();
        return recordTargets(who, action, files, detail);
    }

    /** Returns as many records as it takes to name all targets, so that a filter finds the action by each. */
    public List<Operation> recordTargets(String who, String action, List<String> files, String detail) {
        List<Operation> records = new ArrayList<>();
        for (int i = 0; i < files.size(); i += FILES_PER_RECORD)
            records.add(record(
                    who,
                    action,
                    String.join(", ", files.subList(i, Math.min(files.size(), i + FILES_PER_RECORD))),
                    detail));
        return records;
    }

    /** Returns the records that name the files of a rollout at its start or its end. */
    public List<Operation> recordFiles(String who, RolloutRecord rollout, String event) {
        Map<Coordinate, Long> releases = new LinkedHashMap<>();
        rollout.plan().files().forEach(move -> releases.put(move.file(), move.after()));
        return recordFiles(who, "file.rollout", releases, "rollout " + rollout.number() + " " + event);
    }
}
