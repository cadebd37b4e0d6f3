package dev.attune.storage.revisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.model.Bytes;
import dev.attune.model.RequestId;
import dev.attune.model.kv.Operation;
import dev.attune.store.Command;
import dev.attune.store.Store;
import dev.attune.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state file's cache and the retained request ids fit in a heap that is much smaller than the data. */
@Tag("full")
final class SmallHeapTest {
    @ParameterizedTest
    @ValueSource(strings = {"values", "requests", "removals"})
    void stateLargerThanTheHeap_isWrittenAndOpened(String load, @TempDir Path directory) throws Exception {
        ProcessResult result = ProcessLauncher.java(SmallHeapTest.class, 40)
                .arguments(load, directory.toString())
                .timeout(Duration.ofMinutes(10))
                .run();
        assertThat(result.code()).as(result.text()).isZero();
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[1]);
        if (arguments[0].equals("removals")) removeBesideLargeRecords(directory);
        else {
            write(directory, arguments[0].equals("values"));
            open(directory).close();
        }
    }

    /** Removing a small record rewrites its page, with the large record in it. */
    private static void removeBesideLargeRecords(Path directory) throws IOException {
        try (MvRevisionStore store = MvRevisionStore.open(directory, RevisionOptions.defaults())) {
            for (int revision = 1; revision <= 200; revision++) {
                for (int sub = 0; sub < 40; sub++)
                    store.put(revision, sub, Bytes.wrap(new byte[sub == 20 ? 400_000 : 10]));
                store.commit();
            }
            for (int revision = 1; revision <= 200; revision++)
                for (int sub = 0; sub < 40; sub++) if (sub != 20) store.put(revision, sub, null);
            store.commit();
        }
        try (MvRevisionStore store = MvRevisionStore.open(directory, RevisionOptions.defaults())) {
            for (int revision = 1; revision <= 200; revision++) {
                assertThat(store.get(revision, 19)).isNull();
                assertThat(store.get(revision, 20)).isNotNull();
            }
        }
    }

    private static Store open(Path directory) throws IOException {
        return Store.open(MvRevisionStore.open(directory, RevisionOptions.defaults()), StoreOptions.withRecentBytes(0));
    }

    private static void write(Path directory, boolean values) throws IOException {
        try (Store store = open(directory)) {
            for (int i = 1; i <= (values ? 6_000 : 150_000); i++) {
                Bytes key = Bytes.utf8("k" + i);
                Command command = values
                        ? new Command.Mutate(
                                null, Operation.Put.of(key, Bytes.wrap(new byte[i % 97 == 0 ? 1_000_000 : 10])))
                        : new Command.Mutate(new RequestId(i, 1, 0), Operation.Delete.of(key));
                store.apply(i, command);
                if (i % 50 == 0) store.commit();
            }
        }
    }
}
