package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.ReadAccount;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReadAccountTest {
    private static final int HUGE = 50_000_000;

    // One bulk request at a time, and 12 MB for the reads of the others.
    private final MemoryBudget memory = new MemoryBudget(() -> 100_000_000);

    @Test
    void smallReads_addUpUntilTheRequestNeedsATurn() {
        ReadAccount first = startBulkRequest();
        ReadAccount second = open();
        for (int i = 0; i < 75; i++) assertThat(second.add(10_000)).isCompleted();
        assertThat(memory.reads().used()).isEqualTo(3_000_000);

        CompletableFuture<Void> next = second.add(10_000);
        assertThat(next).isNotDone();
        first.close();
        assertThat(next).isCompleted();
        assertThat(second.add(HUGE)).isCompleted();

        second.close();
        assertThat(memory.reads().used()).isZero();
    }

    @Test
    void largeJson_isCountedBeforeItIsAllocated_andRefusedOnlyForReads() {
        List<String> value = Collections.nCopies(30, "x".repeat(1_000_000));
        CompletableFuture<Integer> unfinished = new CompletableFuture<>();
        Supplier<CompletableFuture<Integer>> respond =
                () -> CompletableFuture.completedFuture(Json.write(value).size());
        new ReadAccount(memory, () -> true).run(() -> respond.get().thenCompose(size -> unfinished));

        assertThat(memory.reads().used()).isGreaterThan(30_000_000);
        assertThat(new ReadAccount(memory, () -> true).run(respond))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("memory for reads");
        assertThat(open().run(respond)).isCompleted();
        unfinished.complete(0);
        assertThat(memory.reads().used()).isZero();
    }

    @Test
    void sendQueuesToOtherMembers_reduceTheMemoryForReads() {
        memory.recordPeerQueues(95_000_000, 128_000_000, 0);

        assertThat(memory.reads().limit()).isEqualTo(5_000_000);
    }

    @Test
    void largeReads_leaveAReserveForModestOnes() {
        startBulkRequest();
        for (int i = 0; i < 3; i++) assertThat(open().add(750_000)).isCompleted();

        assertThat(open().add(750_000)).isNotDone();
        assertThat(open().add(100_000)).isCompleted();
    }

    @Test
    void duringABacklog_writesAndOlderReadsStillWait() {
        startBulkRequest();
        open().awaitTurn();
        ReadAccount olderRead = new ReadAccount(memory, () -> true);
        open().awaitTurn();
        CompletableFuture<Void> oldest = open().add(HUGE);
        await().during(Duration.ofMillis(1_100)).until(() -> !oldest.isDone());

        assertThat(open().add(HUGE)).isNotDone();
        assertThat(olderRead.add(HUGE)).isNotDone();
    }

    @Test
    void requestsThatEndWhileWaiting_passTheirTurnOn() {
        ReadAccount first = startBulkRequest();
        ReadAccount disconnected = open();
        CompletableFuture<Void> dropped = disconnected.add(HUGE);
        ReadAccount ended = open();
        CompletableFuture<Void> outlasting = ended.add(HUGE);
        CompletableFuture<Void> last = open().add(HUGE);

        disconnected.abandon();
        disconnected.close();
        ended.close();
        assertThat(dropped).isCompletedExceptionally();
        assertThat(last).isNotDone();

        first.close();
        await().until(last::isDone);
        assertThat(outlasting).isCompleted();
        assertThat(open().add(HUGE)).as("still only one turn").isNotDone();
    }

    @Test
    void burst_isRefusedFromTheSeventeenthPlaceOn() {
        open().awaitTurn();
        var turns = Stream.generate(() -> open().awaitTurn()).limit(17).toList();

        await().until(turns.get(16)::isCompletedExceptionally);

        assertThat(turns.get(0)).isNotDone();
        assertThat(memory.bulk().refused()).isPositive();
    }

    @Test
    void bulkRequests_shareTheBudgetWithAllOthers() {
        MemoryBudget shared = new MemoryBudget(() -> 400L << 20);
        var accounts = Stream.generate(() -> new ReadAccount(shared, () -> false))
                .limit(3)
                .toList();
        var turns = accounts.stream().map(ReadAccount::awaitTurn).toList();
        assertThat(turns).extracting(CompletableFuture::isDone).containsExactly(true, true, false);
        assertThat(shared.bulk().used()).isEqualTo(200L << 20);

        shared.responses().reservation().resize(150L << 20);
        assertThat(shared.documents().limit()).isEqualTo(50L << 20);

        shared.files().reservation().resize(80L << 20);
        accounts.get(0).close();
        assertThat(turns.get(2)).as("room for only one").isNotDone();
        accounts.get(1).close();
        assertThat(turns.get(2)).isCompleted();
        accounts.get(2).close();
        assertThat(shared.bulk().used()).isZero();
    }

    @Test
    void largeWrite_doesNotWaitForLargeReads() {
        assertThat(new ReadAccount(memory, () -> true).add(HUGE)).isCompleted();
        CompletableFuture<Void> nextRead = new ReadAccount(memory, () -> true).add(HUGE);

        startBulkRequest().close();

        assertThat(nextRead).isNotDone();
    }

    @Test
    void runningBulkRequest_mayOverdrawAShareByHalf() {
        long limit = memory.responses().limit();
        memory.responses().reservation().resize(limit);

        assertThat(require(open(), limit / 2)).isCompletedExceptionally();
        assertThat(require(startBulkRequest(), limit / 2 + 1)).isCompletedExceptionally();
        assertThat(require(startBulkRequest(), limit / 2)).isCompleted();
    }

    @Test
    void disconnect_stopsAReadButNotAWriteThatIsRunning() {
        ReadAccount read = new ReadAccount(memory, () -> true);
        ReadAccount write = startBulkRequest();

        read.abandon();
        write.abandon();

        assertThat(read.add(1)).isCompletedExceptionally();
        assertThat(write.add(1)).isCompleted();
    }

    @Test
    void longWait_releasesTheTurn_andKeepsTheAccount() {
        ReadAccount account = startBulkRequest();
        CompletableFuture<Void> wait = new CompletableFuture<>();
        var seen = account.run(() -> ReadAccount.suspendDuring(wait).thenApply(done -> ReadAccount.current()));

        startBulkRequest();
        wait.complete(null);

        assertThat(seen).isCompletedWithValue(account);
        assertThat(ReadAccount.current()).isNull();
    }

    @Test
    void longWait_endsWhenTheClientDisconnects() {
        ReadAccount account = new ReadAccount(memory, () -> true);
        CompletableFuture<Void> wait = new CompletableFuture<>();
        var response = account.run(() -> ReadAccount.suspendDuring(wait));

        account.abandon();

        assertThat(wait).isCompletedExceptionally();
        assertThat(response).isCompletedExceptionally();
    }

    @Test
    void account_followsItsRequestToAnotherThread() {
        ReadAccount account = open();
        var seen = account.run(
                () -> CompletableFuture.supplyAsync(ReadAccount::current, LargeWork.executorFor(HUGE, Runnable::run)));

        assertThat(seen.join()).isSameAs(account);
    }

    private CompletableFuture<Void> require(ReadAccount account, long bytes) {
        return account.run(() -> CompletableFuture.runAsync(
                () -> memory.responses().reservation().require(bytes), Runnable::run));
    }

    private ReadAccount open() {
        return new ReadAccount(memory, () -> false);
    }

    private ReadAccount startBulkRequest() {
        ReadAccount account = open();
        assertThat(account.add(HUGE)).isCompleted();
        return account;
    }
}
