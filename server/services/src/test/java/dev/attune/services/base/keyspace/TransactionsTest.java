package dev.attune.services.base.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.api.warnings.WarningCode;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.store.Command;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransactionsTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final Transactions transactions = new Transactions(new KeyspaceClient(keyspace));
    private final AtomicInteger attempts = new AtomicInteger();

    @AfterEach
    void close() {
        keyspace.close();
    }

    @Test
    void view_doesNotSeeLaterWrites() {
        put(A, "1");
        put(B, "1");

        String seen = transactions.run(view -> {
            view.get(A);
            put(B, "2");
            return read(view, B);
        });

        assertThat(seen).isEqualTo("1");
    }

    @Test
    void overtakenCommit_runsAgainOnTheNewState() {
        put(A, "1");

        transactions.run(view -> {
            KeyValue read = view.get(A).orElseThrow();
            if (attempts.incrementAndGet() == 1) put(A, "2");
            return view.commit(
                    List.of(Compare.modRevisionIs(A, read.modRevision())), List.of(Operation.Put.of(B, read.value())));
        });

        assertThat(attempts).hasValue(2);
        assertThat(transactions.<String>run(view -> read(view, B))).isEqualTo("2");
    }

    @Test
    void abandonedAttempt_leavesNoWarningOrNote() {
        Function<StoreView, Long> code = view -> {
            view.get(A);
            int attempt = attempts.incrementAndGet();
            RequestWarnings.add(WarningCode.OTHER, "attempt " + attempt);
            RequestWarnings.addNote("attempt " + attempt);
            List<Compare> conditions = attempt == 1 ? List.of(Compare.exists(A)) : List.of();
            return view.commit(conditions, List.of(Operation.Put.of(B, B)));
        };
        RequestWarnings warnings = new RequestWarnings();

        warnings.collect(() -> {
            RequestWarnings.addNote("before");
            return transactions.run(code);
        });

        assertThat(warnings.list()).containsExactly(WarningCode.OTHER.with("attempt 2"));
        assertThat(warnings.listNotes()).containsExactly("before", "attempt 2");
    }

    @Test
    void compactedView_runsAgain() {
        put(A, "1");

        String seen = transactions.run(view -> {
            view.get(B);
            if (attempts.incrementAndGet() == 1) {
                put(A, "2");
                keyspace.write(new Command.Compact(keyspace.revision())).join();
            }
            return read(view, A);
        });

        assertThat(seen).isEqualTo("2");
    }

    @Test
    void conditionThatNeverHolds_endsWithAnError() {
        Function<StoreView, Long> hopeless =
                view -> view.commit(List.of(Compare.exists(A)), List.of(Operation.Put.of(B, B)));

        assertThatThrownBy(() -> transactions.run(hopeless)).hasFieldOrPropertyWithValue("code", ErrorCode.OVERLOADED);
        assertThatThrownBy(() -> transactions.runOnce(hopeless))
                .hasFieldOrPropertyWithValue("code", ErrorCode.CONFLICT);
    }

    @Test
    void failedWrite_isNotRepeated() {
        keyspace.fill();

        assertThatThrownBy(() -> transactions.runOptimistically(view -> {
                    attempts.incrementAndGet();
                    return view.commit(List.of(), List.of(Operation.Put.of(A, A)));
                }))
                .hasFieldOrPropertyWithValue("code", ErrorCode.NO_SPACE);
        assertThat(attempts).hasValue(1);
    }

    private void put(Bytes key, String value) {
        keyspace.write(new Command.Mutate(null, Operation.Put.of(key, Bytes.utf8(value))))
                .join();
    }

    private static String read(StoreView view, Bytes key) {
        return view.get(key).orElseThrow().value().toUtf8();
    }
}
