package dev.attune.services.base.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditSettings;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.AuditTrail.Criteria;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.keyspace.Transactions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AuditIndexTest {
    private static final Principal ADA = Callers.administrator("ada");
    private static final long HOUR_MILLIS = 3_600_000;

    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final AtomicInteger labeled = new AtomicInteger();
    private final AuditIndex index = new AuditIndex((view, link) -> {
        labeled.incrementAndGet();
        return Set.of(link.record().target());
    });
    private final AuditTrail trail = new AuditTrail(store, new Audit(Clock.systemUTC()), index);
    private int written;

    @AfterEach
    void close() {
        keyspace.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void labelsAndTimes_findWhatAFullScanFinds_inBothStoredForms_withWrongClocksAndRetention(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 24; round++) {
            if (round == 12) trail.update(ADA, old -> new AuditSettings(false, 700, false));
            for (int i = 0; i < 8; i++)
                write(
                        (random.nextInt(10) == 0 ? random.nextInt(24) : round) * HOUR_MILLIS,
                        "test",
                        random.ints(1L + random.nextInt(i == 0 ? 100 : 3), 0, 60)
                                .mapToObj(each -> "t" + each)
                                .toList());
            if (round < 6) CopiedLinks.appendPending(store);
            if (random.nextBoolean()) trail.seal();
            if (random.nextBoolean()) trail.trim();
            if (random.nextBoolean()) index.runRound(store);
            String label = "t" + random.nextInt(60);
            assertThat(scan(label, true)).isEqualTo(scan(label, false));

            long from = random.nextInt(round + 1) * HOUR_MILLIS;
            assertThat(search(new Criteria("", "", from, from + HOUR_MILLIS)))
                    .isEqualTo(search(Criteria.ALL).stream()
                            .filter(each -> each.timeMillis() == from)
                            .toList());
        }
        assertThat(scan("t1", true)).isNotEmpty();
        assertThat(trail.list(ADA, new Criteria("nobody", "", 0, Long.MAX_VALUE), 0, 1)
                        .retainedSinceMillis())
                .isPositive();
        assertThat(trail.list(ADA, new Criteria("nobody", "", 24 * HOUR_MILLIS, Long.MAX_VALUE), 0, 1)
                        .retainedSinceMillis())
                .isZero();
    }

    @Test
    void backgroundRound_waitsForTheEndOfABurst_andIndexesEachFullSegmentOnce() {
        index.runRound(store);
        for (int i = 0; i < 6; i++) write(1, "test", Collections.nCopies(100, "t"));
        trail.seal();

        index.runRound(store);
        assertThat(labeled).hasValue(0);
        index.runRound(store);
        index.runRound(store);
        assertThat(labeled).hasValue(2 * AuditSegment.LINKS - 1);
    }

    @Test
    void file_isFoundWithOrWithoutItsOverlay_andByAction() {
        write(1, "file.change", List.of("prod/cart/default/a.yaml release 1, prod/shop/default/a.yaml release 2"));
        write(1, "secret.read", List.of("prod/shop/eu/a.yaml", "prod/shop/eu/b.yaml"));
        write(1, "gray.publish", List.of("prod/shop/default/a.yaml rule"));
        write(1, "key.put", List.of("prod/shop/x/a.yaml"));

        assertThat(listActions("", "Prod/shop/a.yaml")).containsExactly("gray.publish", "secret.read", "file.change");
        assertThat(listActions("", "prod/shop/default/a.yaml")).containsExactly("gray.publish", "file.change");
        assertThat(listActions("secret", "shop/a.yaml")).containsExactly("secret.read");
        assertThat(listActions("canary.set", "")).containsExactly("gray.publish");
        assertThat(listActions("secret,key.put", "a.yaml")).containsExactly("key.put", "secret.read");
        assertThat(search(
                        new Criteria("", "", "", Criteria.splitWords(" prod / shop / a.yaml r2 "), 0, Long.MAX_VALUE)))
                .extracting(AuditRecord::action)
                .containsExactly("file.change");
    }

    @Test
    void word_canHaveAlternatives() {
        write(1, "test", List.of("prod/a", "prod/b", "prod/c", "dev/a"));

        assertThat(search(new Criteria("", "", "", Criteria.splitWords("prod /a|/c"), 0, Long.MAX_VALUE)))
                .extracting(AuditRecord::target)
                .containsExactlyInAnyOrder("prod/a", "prod/c");
        for (String text : List.of("|", "x|", "|x", "x||y"))
            assertThat(search(new Criteria("", "", "", List.of(text), 0, Long.MAX_VALUE)))
                    .isEmpty();
    }

    private List<String> listActions(String action, String target) {
        return search(new Criteria("", action, target, List.of(), 0, Long.MAX_VALUE)).stream()
                .map(AuditRecord::action)
                .toList();
    }

    private List<AuditRecord> search(Criteria criteria) {
        List<AuditRecord> found = new ArrayList<>();
        long before = 0;
        do {
            AuditTrail.Page page = trail.list(ADA, criteria, before, 70);
            page.links().forEach(each -> found.add(each.record()));
            before = page.before();
        } while (before > 0);
        return found;
    }

    private List<AuditScanner.Commit> scan(String label, boolean indexed) {
        List<AuditScanner.Commit> found = new ArrayList<>();
        int scannedMax = indexed ? 150 : Integer.MAX_VALUE;
        return new Transactions(store).run(view -> {
            for (long before = Long.MAX_VALUE; before > 0; ) {
                AuditScanner log = new AuditScanner(view, before, 0, "");
                if (indexed) log.select(index, Set.of(label));
                for (var commit = log.next(scannedMax); commit.isPresent(); commit = log.next(scannedMax))
                    if (commit.get().records().stream()
                            .anyMatch(each -> each.target().equals(label))) found.add(commit.get());
                before = log.findContinuation();
            }
            return found;
        });
    }

    private void write(long millis, String action, List<String> targets) {
        List<Operation> records = new ArrayList<>();
        for (String target : targets) {
            AuditRecord record = AuditRecord.of(millis, Integer.toString(written++), "ada", action, target, "");
            records.add(Operation.Put.of(AuditRecord.key(record.id()), record.encode()));
        }
        store.run(new Operation.Txn(List.of(), records, List.of()));
    }
}
