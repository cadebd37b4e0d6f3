package dev.attune.services.files.checks;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Limits the total size of the cluster's large canary rules. Rules are stored in pointers, and a request may read any number of those.
 * Thread-safe; blocks.
 */
public final class CanaryRuleLimit {
    /** The size up to which the rules of a file are not counted. */
    private static final int UNCOUNTED_BYTES_MAX = 4 << 10;

    private static final int CONDITION_BYTES = 128;

    private CanaryRuleLimit() {}

    /** Fails with {@code FAILED_PRECONDITION} if a rule enlarges the rules beyond the limit. */
    public static void check(KeyspaceClient store, FileSnapshot snapshot, GrayDraft rule) {
        List<GrayRule> before = snapshot.pointer().map(Pointer::gray).orElse(List.of());
        long added = countBytes(rule.laidInto(before, 1)) - countBytes(before);
        if (added <= 0) return;
        AtomicLong total = new AtomicLong(added);
        for (Coordinate any : ImportGraph.listApplications(snapshot.view(), FileKeys.all()))
            store.each(
                    FileKeys.pointers(any.environment(), any.application()),
                    Integer.MAX_VALUE,
                    ReadLevel.STALE,
                    each -> total.addAndGet(countBytes(Pointer.decode(each).gray())));
        long limit = ListLimit.readableBytes() / 2;
        if (total.get() > limit) throw ListLimit.full("canary rules", limit);
    }

    private static long countBytes(List<GrayRule> rules) {
        long bytes = 0;
        for (GrayRule rule : rules) {
            Audience audience = rule.audience();
            bytes += Stream.of(
                            audience.applications(),
                            audience.addresses(),
                            audience.labels().keySet(),
                            audience.labels().values())
                    .flatMap(Collection::stream)
                    .mapToLong(text -> CONDITION_BYTES + (long) Bytes.utf8(text).size())
                    .sum();
        }
        return bytes > UNCOUNTED_BYTES_MAX ? bytes : 0;
    }
}
