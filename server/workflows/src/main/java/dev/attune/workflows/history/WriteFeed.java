package dev.attune.workflows.history;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.WriteRecord;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.policies.PolicyTexts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the audit log for new writes, so that no writer needs to know of the bake time. Not thread-safe; blocks. */
public final class WriteFeed {
    // Of a larger burst, only the newest writes are found.
    private static final int SCANNED_MAX = 1_000;
    private static final long LOOK_BACK_MILLIS = 60_000;

    private final RolloutIndexCache rollouts;
    private long readRevision;
    private long headRevision;

    public WriteFeed(RolloutIndexCache rollouts) {
        this.rollouts = rollouts;
    }

    /** Skips the writes up to a revision. */
    public void skipTo(long revision) {
        readRevision = revision;
        headRevision = 0;
    }

    /** Returns the writes of some environments since the last call, oldest first, with tuning steps. Policies and refused writes are left out. */
    public List<TracedWrite> readNew(StoreView view, Set<String> environments, long nowMillis) {
        // The chain grows within a second of each write.
        long head = view.get(AuditLink.Head.key()).map(KeyValue::modRevision).orElse(0L);
        if (head == headRevision) return List.of();

        List<TracedWrite> found = new ArrayList<>();
        AuditScanner log = new AuditScanner(view, Long.MAX_VALUE, nowMillis - LOOK_BACK_MILLIS, "");
        for (var commit = log.next(SCANNED_MAX);
                commit.isPresent() && commit.get().revision() > readRevision;
                commit = log.next(SCANNED_MAX))
            for (String environment : listEnvironments(commit.get()))
                if (environments.contains(environment))
                    AuditedWrite.read(view, environment, commit.get())
                            .filter(WriteFeed::reachesInstances)
                            .ifPresent(each -> found.add(new TracedWrite(environment, each, rollouts)));
        headRevision = head;
        readRevision = view.revision();
        Collections.reverse(found);
        return found;
    }

    /** Returns the write of a revision. */
    public Optional<TracedWrite> find(StoreView view, String environment, long revision) {
        return new AuditScanner(view, revision + 1, 0, '"' + environment)
                .next(SCANNED_MAX)
                .filter(each -> each.revision() == revision)
                .flatMap(each -> AuditedWrite.read(view, environment, each))
                .map(each -> new TracedWrite(environment, each, rollouts));
    }

    private static List<String> listEnvironments(AuditScanner.Commit commit) {
        return commit.records().stream()
                .flatMap(each -> Stream.ofNullable(each.write()))
                .map(WriteRecord::environment)
                .distinct()
                .toList();
    }

    private static boolean reachesInstances(AuditedWrite write) {
        return write.refusal() == null && write.files().stream().anyMatch(each -> !PolicyTexts.isPolicy(each.file()));
    }
}
