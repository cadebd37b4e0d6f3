package dev.attune.services.base.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HistoryCompactorTest {
    private static final Principal ADA = Callers.administrator("ada");
    private static final Bytes KEY = Bytes.utf8("k");

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final KeyspaceClient reads = new KeyspaceClient(keyspace);
    private final Hands clock = new Hands();
    private final HistoryCompactor history = new HistoryCompactor(keyspace, () -> 0, new Audit(clock), clock);

    @AfterEach
    void close() {
        keyspace.close();
    }

    @Test
    void byDefault_anHourOfHistoryStays() {
        long old = put(10);
        for (int minute = 0; minute < 55; minute++) passMinute();
        long young = put(10);
        assertThat(readable(old)).isTrue();

        for (int minute = 0; minute < 20; minute++) passMinute();

        assertThat(readable(old - 1)).isFalse();
        assertThat(readable(young)).isTrue();
    }

    @Test
    void anIdleCluster_writesNothingForIt() {
        put(1);
        passMinute();
        long revision = keyspace.revision();
        for (int minute = 0; minute < 300; minute++) passMinute();
        assertThat(keyspace.revision()).isEqualTo(revision);
    }

    @Test
    void manyRevisions_areForgottenBeforeTheirTime() {
        history.update(ADA, old -> new HistorySettings(60, 100));
        long old = put(10);
        put(99);
        history.trim();

        assertThat(readable(old - 2)).isFalse();
        assertThat(readable(old)).isTrue();
    }

    @Test
    void withoutRoom_historyIsStillForgotten() {
        history.update(ADA, old -> new HistorySettings(60, 5));
        long last = put(10);
        keyspace.fill();

        history.trim();

        assertThat(readable(last - 6)).isFalse();
    }

    @Test
    void forget_leavesTheNewestStateOnly_alsoOverManySteps() {
        long old = put(5_000);

        long oldest = history.forget(ADA);

        assertThat(readable(old)).isFalse();
        assertThat(readable(oldest)).isTrue();
        assertThat(history.forget(ADA)).isGreaterThan(oldest);
    }

    @Test
    void settingsThatMeanNothing_areRefused() {
        assertThatThrownBy(() -> new HistorySettings(-1, 0)).hasMessageContaining("keepMinutes: -1");
        assertThatThrownBy(() -> new HistorySettings(1, -5)).hasMessageContaining("keepRevisions: -5");
    }

    private void passMinute() {
        clock.now = clock.now.plus(Duration.ofMinutes(1));
        history.trim();
    }

    /** Returns the last revision. */
    private long put(int times) {
        long revision = 0;
        for (int i = 0; i < times; i++) {
            Operation put = Operation.Put.of(KEY, Bytes.utf8("v" + i));
            revision = reads.run(new Operation.Txn(List.of(), List.of(put), List.of()))
                    .revision();
        }
        return revision;
    }

    private boolean readable(long revision) {
        try {
            List<KeyValue> found = ((OperationResult.Range) KeyspaceClient.present(keyspace.read(
                                    Operation.Range.of(KeyRange.key(KEY)).atRevision(revision), ReadLevel.LINEARIZABLE)
                            .join()))
                    .keyValues();
            return !found.isEmpty();
        } catch (CompletionException e) {
            assertThat(e).hasCauseInstanceOf(AttuneException.class);
            return false;
        }
    }

    /** A clock that stands until it is moved. */
    private static final class Hands extends Clock {
        private Instant now = Instant.parse("2030-01-01T00:00:00Z");

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }
}
