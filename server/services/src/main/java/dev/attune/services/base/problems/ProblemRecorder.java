package dev.attune.services.base.problems;

import dev.attune.api.health.Finding;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores each lasting problem once. That raises its event, and preserves its age across restarts. The leader runs this. Not thread-safe; blocks. */
public final class ProblemRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemRecorder.class);
    private static final int WRITES_PER_ROUND = 20;

    private final KeyspaceClient store;
    private final FirstSeen<Bytes> absent = new FirstSeen<>();

    public ProblemRecorder(KeyspaceClient store) {
        this.store = store;
    }

    /** A record outlives its problem by the grace period, so that a problem that comes and goes is announced once. */
    public void record(List<DatedProblem> problems, long nowMillis) {
        Map<Bytes, DatedProblem> unstored = new LinkedHashMap<>();
        problems.forEach(each -> unstored.put(each.key(), each));
        List<DatedProblem> ended = new ArrayList<>();
        for (KeyValue each : store.range(DatedProblem.STORED, ReadLevel.STALE))
            if (unstored.remove(each.key()) == null
                    && nowMillis - absent.note(each.key(), nowMillis) >= DatedProblem.GRACE_MILLIS)
                ended.add(DatedProblem.decode(each));
        absent.endRound();
        ended.stream().limit(WRITES_PER_ROUND).forEach(this::delete);
        unstored.values().stream()
                .filter(each -> each.isLasting(nowMillis))
                .limit(WRITES_PER_ROUND)
                .forEach(this::put);
    }

    private void put(DatedProblem begun) {
        Finding finding = begun.problem().finding();
        store.run(new Operation.Txn(
                List.of(Compare.absent(begun.key())),
                List.of(Operation.Put.of(begun.key(), Records.write(begun))),
                List.of()));
        LOG.warn("event=problem code={} reason=\"{}\"", finding.code(), toLogText(finding.what()));
    }

    private void delete(DatedProblem ended) {
        Finding finding = ended.problem().finding();
        store.run(new Operation.Txn(List.of(), List.of(Operation.Delete.of(ended.key())), List.of()));
        LOG.info("event=problem-ended code={} subject=\"{}\"", finding.code(), toLogText(finding.subject()));
    }

    private static String toLogText(String text) {
        return text.replaceAll("[\\p{C}\"]", " ");
    }
}
