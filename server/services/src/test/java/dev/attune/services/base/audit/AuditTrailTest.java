package dev.attune.services.base.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditSettings;
import dev.attune.config.audit.ChainPage;
import dev.attune.config.audit.WriteRecord;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.AuditTrail.Criteria;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.keyspace.Transactions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AuditTrailTest {
    private static final Principal ADA = Callers.administrator("ada");

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final KeyspaceClient reads = new KeyspaceClient(keyspace);
    private final Audit audit = new Audit(Clock.systemUTC());
    private final AuditTrail trail = new AuditTrail(reads, audit);

    /** Chains 150 records. The first ones are copied to links, as in the data of earlier versions. */
    private void record(int copied) {
        for (int i = 0; i < 150; i++) {
            if (i == 7) trail.seal();
            write(audit.record("ada", "test", "t" + i, ""));
            if (i < copied) CopiedLinks.appendPending(reads);
        }
        trail.seal();
    }

    @AfterEach
    void close() {
        keyspace.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 150})
    void sealedRecords_areOneChainInTheOrderTheyWereWritten(int copied) {
        record(copied);
        assertThat(trail.verify(ADA).problem()).isEmpty();
        assertThat(trail.verify(ADA).links()).isEqualTo(150);
        assertThat(trail.list(ADA, Criteria.ALL, 0, 3).links().stream()
                        .map(each -> each.record().target()))
                .containsExactly("t149", "t148", "t147");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 150})
    void alteredRecord_isNamed(int copied) {
        record(copied);
        replace(70, "ada", "eve");

        assertThat(trail.verify(ADA).problem()).isEqualTo("link 70 was altered");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 150})
    void alteredAndRehashedRecord_isNamedByTheOneBehindIt(int copied) {
        record(copied);
        replace(79, "ada", "eve");
        AuditLink link = link(79).decode();
        AuditLink rehashed = AuditLink.after(link.previous(), 79, link.revision(), link.record());
        if (link(79) instanceof StoredLink.Paged paged) {
            ChainPage page = paged.page();
            new ChainPage(page.first(), page.previous(), page.entries().subList(0, paged.index()))
                    .append(List.of(new ChainPage.Entry(link.record().id(), rehashed.hash())))
                    .forEach(this::write);
        } else {
            write(Operation.Put.of(link.key(), rehashed.encode()));
        }

        assertThat(trail.verify(ADA).problem()).isEqualTo("link 80 does not follow the one before");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 150})
    void removedRecord_isNamedAlsoWhenItIsTheLast(int copied) {
        record(copied);
        write(Operation.Delete.of(link(150).stored().key()));
        assertThat(trail.verify(ADA).problem()).isEqualTo("link 150 is missing");
        write(Operation.Delete.of(link(3).stored().key()));
        assertThat(trail.verify(ADA).problem()).isEqualTo("link 3 is missing");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 150})
    void oldestRecords_areRemovedAndTheRestStaysAChain(int copied) {
        record(copied);
        trail.update(ADA, old -> new AuditSettings(false, 100, false));
        trail.seal();
        trail.trim();

        assertThat(trail.verify(ADA).problem()).isEmpty();
        assertThat(trail.verify(ADA).links()).isEqualTo(100);
        assertThat(trail.list(ADA, Criteria.ALL, 0, 500).links()).hasSize(100);
        assertThat(trail.list(ADA, Criteria.ALL, 52, 500).links()).isEmpty();

        write(Operation.Delete.of(link(52).stored().key()));
        assertThat(trail.verify(ADA).problem()).isEqualTo("link 52 is missing");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 150})
    void recordsThatLieFarApart_areFoundByWhoWhatAndWhen(int copied) {
        record(copied);
        write(audit.record("policy orders/queue", "tune", "prod/orders", ""));
        for (int i = 0; i < 700; i++) write(audit.record("ada", "test", "t", ""));
        write(audit.record("Li", "tune", "prod/billing", ""));
        Criteria byPolicies = new Criteria("POLICY", "", 0, Long.MAX_VALUE);
        Criteria inProd = new Criteria("", "prod/", 0, Long.MAX_VALUE);
        Criteria ofLongAgo = new Criteria("", "", 0, 1);

        AuditTrail.Page first = trail.list(ADA, inProd, 0, 1);

        assertThat(targets(first)).containsExactly("prod/billing");
        assertThat(targets(trail.list(ADA, inProd, first.before(), 1))).containsExactly("prod/orders");
        assertThat(targets(trail.list(ADA, byPolicies, 0, 10))).containsExactly("prod/orders");
        assertThat(trail.list(ADA, ofLongAgo, 0, 10)).isEqualTo(new AuditTrail.Page(List.of(), 0, 0));
    }

    @Test
    void noRecordIsCopied_andRetentionRemovesRecordsAndPages() {
        record(0);
        trail.update(ADA, old -> new AuditSettings(false, 5, false));
        trail.seal();
        trail.trim();

        assertThat(trail.verify(ADA)).extracting("links", "problem").containsExactly(5L, "");
        assertThat(count(AuditLink.range(1, 200))).isZero();
        assertThat(count(AuditRecord.range())).isEqualTo(5);
        assertThat(count(ChainPage.range(1, 200))).isOne();
    }

    @Test
    void recordOfAWrite_isSetWithoutDecoding_andIsCoveredByTheHash() {
        AuditRecord record = AuditRecord.of(1, "x", "ada", "test", "订单 😀", ",\"write\":{}");
        WriteRecord files = new WriteRecord("prod", 1, "größer", "", 0, false, List.of(), null);
        Bytes encoded = AuditRecord.setWrite(AuditRecord.setWrite(record.encode(), files.withoutFiles()), files);
        assertThat(encoded).isEqualTo(record.withWrite(files).encode());
        assertThat(AuditRecord.hasUncheckedWrite(encoded)).isTrue();
        WriteRecord awaited = new WriteRecord("prod", 1, "\"awaited\":false", "", 0, true, List.of(), null);
        assertThat(AuditRecord.hasUncheckedWrite(record.withWrite(awaited).encode()))
                .isFalse();

        write(Operation.Put.of(AuditRecord.key(record.id()), encoded));
        assertThat(trail.verify(ADA).problem()).isEmpty();
        replace(1, "prod", "test");
        assertThat(trail.verify(ADA).problem()).isEqualTo("link 1 was altered");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void recordsFromWrongClocks_areScannedAndChainedOnce_whileOthersAppendAndTrim(long seed) {
        Random random = new Random(seed);
        record(40);
        trail.update(ADA, old -> new AuditSettings(false, 300, false));
        long written = 151;
        for (int round = 0; round < 60; round++) {
            CompletableFuture<Void> other =
                    CompletableFuture.runAsync(trail::seal).thenRun(trail::trim);
            long skewMillis = (random.nextBoolean() ? 1L : -1L) << random.nextInt(36);
            Audit skewed = new Audit(Clock.offset(Clock.systemUTC(), Duration.ofMillis(skewMillis)));
            List<Operation> records = Stream.generate(() -> skewed.record("ada", "test", "t", ""))
                    .limit(1L + random.nextInt(100))
                    .toList();
            long revision =
                    reads.run(new Operation.Txn(List.of(), records, List.of())).revision();
            write(audit.record("ada", "test", "t", ""));
            written += records.size() + 1;

            AuditScanner.Commit scanned = new Transactions(reads)
                    .run(view -> new AuditScanner(view, revision + 1, 0, "")
                            .next(1_000)
                            .orElseThrow());
            assertThat(scanned.revision()).isEqualTo(revision);
            assertThat(scanned.records()).hasSameSizeAs(records);
            if (random.nextBoolean()) trail.seal();
            other.join();
        }

        assertThat(trail.verify(ADA).problem()).isEmpty();
        assertThat(trail.list(ADA, Criteria.ALL, 0, 1).links().get(0).number()).isEqualTo(written);
    }

    @Test
    void backlogOfSeveralReads_isChainedWhole() {
        record(0);
        for (int i = 0; i < 3_100; i++) write(audit.record("ada", "test", "t", ""));

        assertThat(trail.verify(ADA)).extracting("links", "problem").containsExactly(3_250L, "");
    }

    private static List<String> targets(AuditTrail.Page page) {
        return page.links().stream().map(each -> each.record().target()).toList();
    }

    private StoredLink link(long number) {
        return new Transactions(reads)
                .run(view -> StoredLink.read(view, number, number + 1).get(0));
    }

    private void replace(long number, String text, String other) {
        KeyValue stored = link(number).stored();
        write(Operation.Put.of(
                stored.key(), Bytes.utf8(stored.value().toUtf8().replace('"' + text + '"', '"' + other + '"'))));
    }

    private int count(KeyRange range) {
        return reads.range(range, ReadLevel.LINEARIZABLE).size();
    }

    private void write(Operation operation) {
        reads.run(new Operation.Txn(List.of(), List.of(operation), List.of()));
    }
}
