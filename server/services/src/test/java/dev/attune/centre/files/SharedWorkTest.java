package dev.attune.centre.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.centre.keyspace.Keyspace;
import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.centre.keyspace.StoreKeyspace;
import dev.attune.config.release.Draft;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.ReadAccount;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Work that other requests wait for must not wait for a bulk turn, because one of them may hold that turn. */
final class SharedWorkTest {
    private final StoreKeyspace store = new StoreKeyspace();
    private final ReadAccount account = new ReadAccount(MemoryBudget.ofHeap(), () -> false);
    // For each read, whether it could have been made to wait.
    private final List<Boolean> counted = new CopyOnWriteArrayList<>();
    private final Keyspace recording = (Keyspace) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Keyspace.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("read")) counted.add(ReadAccount.current() != null);
                return ReadAccount.propagate((CompletableFuture<?>) method.invoke(store, arguments));
            });

    @AfterEach
    void closeStore() {
        store.close();
    }

    @ParameterizedTest
    @CsvSource({"40, true", "41, false"})
    void batch_isCountedUnlessItHoldsUpOtherBatches(int files, boolean expected) {
        Draft draft = new Draft("ada", "", 0, Draft.ANY_BASE);
        List<FileBatch.Item> items = IntStream.range(0, files)
                .<FileBatch.Item>mapToObj(i ->
                        new FileBatch.Item.Put(new Coordinate("prod", "a", "default", i + ".txt"), Bytes.utf8("1"), 0))
                .toList();
        FileBatch batch = new FileBatch(new FileWrites(recording, Clock.systemUTC()));

        account.run(() -> batch.plan(items, draft)).join();

        assertThat(counted).containsOnly(expected);
    }

    @Test
    void rolloutIndex_countsOnlyTheCheckOfItsVersions() {
        account.run(() -> new RolloutIndexCache().list(new KeyspaceClient(recording), "prod", ReadLevel.STALE))
                .join();

        assertThat(counted).containsExactly(true, false);
    }
}
