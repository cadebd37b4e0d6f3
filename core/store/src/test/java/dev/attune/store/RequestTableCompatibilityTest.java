package dev.attune.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.RequestId;
import dev.attune.model.kv.Operation;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Request records are part of the state hash, which the members of a cluster compare during a rolling upgrade. */
final class RequestTableCompatibilityTest {
    private static final StoreOptions OPTIONS = new StoreOptions(1 << 20, 700, 30_000);

    /** The checksums were recorded with versions 0c429f6 and 26f2b12, which agree. */
    @ParameterizedTest
    @CsvSource({"3, 723070815", "60, 2002266740", "5000, 603236695"})
    void seededRequests_giveTheResultsAndHashesOfTheReleasedVersions(int clients, long checksum) {
        assertThat(applySeededRequests(clients)).isEqualTo(checksum);
    }

    /** Applies new, repeated and late requests, with restarts. Returns the checksum of every result and state hash. */
    static long applySeededRequests(int clients) {
        Random random = new Random(clients);
        InMemoryRevisionStore revisions = new InMemoryRevisionStore();
        Store store = Store.open(revisions, OPTIONS);
        long[] sequences = new long[clients];
        CRC32 checksum = new CRC32();
        for (int index = 1; index <= 10_000; index++) {
            int client = random.nextInt(clients);
            long sequence = Math.max(1, ++sequences[client] - random.nextInt(8));
            long completedBelow =
                    client % 3 == 0 && random.nextInt(4) == 0 ? Math.max(0, sequence - random.nextInt(6)) : 0;
            RequestId id = new RequestId((client + 1) * 0x9e3779b97f4a7c15L, sequence, completedBelow);
            byte[] value = new byte[random.nextInt(400) == 0 ? 70_000 : random.nextInt(200)];
            Operation put = Operation.Put.of(Bytes.utf8("k" + random.nextInt(20)), Bytes.wrap(value))
                    .withPrevious();
            checksum.update(store.apply(index, CommandCodec.encode(new Command.Mutate(id, put))));
            checksum.update(Bytes.utf8(store.stateHash().toString()).unsafeArray());
            if (index % 7 == 0) store.commit();
            if (index % 1_400 == 0) store = Store.open(revisions, OPTIONS);
        }
        return checksum.getValue();
    }
}
