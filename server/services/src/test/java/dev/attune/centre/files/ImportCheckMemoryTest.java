package dev.attune.centre.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.centre.audit.Audit;
import dev.attune.centre.auth.Callers;
import dev.attune.centre.keyspace.Keyspace;
import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.secrets.Secrets;
import dev.attune.centre.transfer.ImportChecker;
import dev.attune.model.kv.OperationResult;
import dev.attune.store.CommandResult;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ImportCheckMemoryTest {
    @Test
    void checkOfManyFiles_readsFewAtATime() {
        AtomicInteger reads = new AtomicInteger();
        Keyspace stalled = stub(() -> {
            reads.incrementAndGet();
            return new CompletableFuture<>();
        });
        Keyspace empty = stub(() ->
                CompletableFuture.completedFuture(CommandResult.ok(1, new OperationResult.Range(List.of(), false, 0))));
        ImportChecker checker = new ImportChecker(
                new FileService(new FileWrites(stalled, Clock.systemUTC())),
                new SettingsService(new KeyspaceClient(empty), new Audit(Clock.systemUTC())),
                Secrets.none());
        var files = IntStream.range(0, 100)
                .mapToObj(i -> new ImportCheckRequest.Entry("a", null, i + ".txt", ""))
                .toList();

        assertThat(checker.of(Callers.administrator("ada"), "prod", new ImportCheckRequest(null, files)))
                .isNotDone();

        assertThat(reads).hasValue(4);
    }

    private static Keyspace stub(Supplier<CompletableFuture<CommandResult>> result) {
        return (Keyspace) Proxy.newProxyInstance(
                Keyspace.class.getClassLoader(),
                new Class<?>[] {Keyspace.class},
                (proxy, method, arguments) -> result.get());
    }
}
