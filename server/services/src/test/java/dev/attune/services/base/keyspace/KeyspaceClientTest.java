package dev.attune.services.base.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyspaceClientTest {
    @ParameterizedTest(name = "{1} of {0}")
    @CsvSource({"0, 5", "7, 100", "8, 100", "9, 100", "16, 16", "30, 8", "30, 9", "30, 1", "30, 100"})
    void keysReadInPieces_comeOnceEachInOrder_upToTheLimit(int count, int limit) {
        // Each is the very next key after the one before.
        List<String> keys =
                IntStream.range(0, count).mapToObj(i -> "k" + "\0".repeat(i)).toList();
        try (StoreKeyspace keyspace = new StoreKeyspace()) {
            KeyspaceClient reads = new KeyspaceClient(keyspace);
            List<Operation> puts = new ArrayList<>(List.of(Operation.Put.of(Bytes.utf8("l"), Bytes.EMPTY)));
            for (String each : keys) puts.add(Operation.Put.of(Bytes.utf8(each), Bytes.EMPTY));
            reads.run(new Operation.Txn(List.of(), puts, List.of()));
            List<String> seen = new ArrayList<>();

            reads.each(
                    KeyRange.prefix(Bytes.utf8("k")),
                    limit,
                    ReadLevel.LINEARIZABLE,
                    each -> seen.add(each.key().toUtf8()));

            assertThat(seen).isEqualTo(keys.subList(0, Math.min(count, limit)));
        }
    }
}
