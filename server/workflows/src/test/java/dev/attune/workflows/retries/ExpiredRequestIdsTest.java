package dev.attune.workflows.retries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.RequestMarker;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExpiredRequestIdsTest {
    private static final Instant NOW = Instant.parse("2026-12-24T18:00:00Z");

    @Test
    void markersOlderThanAnHour_areDeleted_andNoOthers() {
        try (StoreKeyspace keyspace = new StoreKeyspace()) {
            KeyspaceClient store = new KeyspaceClient(keyspace);
            for (int i = 0; i < 300; i++) put(store, "prod/" + i, Duration.ofMinutes(61));
            Bytes recent = put(store, "prod/150a", Duration.ofMinutes(59));

            new ExpiredRequestIds(store, Clock.fixed(NOW, ZoneOffset.UTC)).delete();

            assertThat(store.range(RequestMarker.all(), ReadLevel.LINEARIZABLE))
                    .extracting(KeyValue::key)
                    .containsExactly(recent);
        }
    }

    private static Bytes put(KeyspaceClient store, String name, Duration age) {
        Bytes key = RequestMarker.all().start().concat(Bytes.utf8(name));
        AuditRecord record = AuditRecord.of(NOW.minus(age).toEpochMilli(), "1", "ann", "file.publish", "", "");
        Operation put = Operation.Put.of(key, Records.write(new RequestMarker("digest", record.id())));
        store.run(new Operation.Txn(List.of(), List.of(put), List.of()));
        return key;
    }
}
