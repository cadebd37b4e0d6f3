package dev.attune.services.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.consensus.MemberId;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Encoder;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreKeyspace;
import dev.attune.store.Command;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FormatRecorderTest {
    private final StoreKeyspace store = new StoreKeyspace();
    private final KeyspaceClient keys = new KeyspaceClient(store);
    private final FormatRecorder recorder = new FormatRecorder(store);

    @BeforeEach
    void storeLevel() {
        write(StoredLevel.put(CompatibilityLevel.NEWEST));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void firstUse_raisesTheFormat_andNothingLowersIt() {
        announce(6);
        upgrade();
        assertThat(readFormat()).isEqualTo(6);

        recorder.record(7).join();
        assertThat(readFormat()).isEqualTo(7);

        recorder.record(8).join();
        long revision = store.readRevision(ReadLevel.STALE).join();
        recorder.record(8).join();
        recorder.record(7).join();
        assertThat(store.readRevision(ReadLevel.STALE).join()).isEqualTo(revision);
        write(StoredLevel.ruleOutDowngrade(range -> keys.range(range, ReadLevel.STALE), 5)
                .orElseThrow());
        assertThat(readFormat()).isEqualTo(8);
    }

    @Test
    void clusterThatHasRun07348159_storesOnlyLaterFormats() {
        announce(7);
        recorder.record(7).join();
        upgrade();
        recorder.record(7).join();
        assertThat(readFormat()).isEqualTo(6);

        recorder.record(8).join();
        assertThat(readFormat()).isEqualTo(8);
    }

    private void upgrade() {
        recorder.recordEarlierVersion().join();
        announce(ClusterFeature.SUPPORTED_LEVEL);
    }

    private void announce(int level) {
        Encoder record =
                new Encoder().byteValue(1).text("127.0.0.1:1").text("").text("").bool(false);
        write(Operation.Put.of(
                Member.key(new MemberId("n1")), record.varint(level).toBytes()));
    }

    private void write(Operation operation) {
        store.write(new Command.Mutate(null, operation)).join();
    }

    private int readFormat() {
        return StoredLevel.readFormat(range -> keys.range(range, ReadLevel.STALE));
    }
}
