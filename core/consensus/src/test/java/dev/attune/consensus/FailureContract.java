package dev.attune.consensus;

import static dev.attune.consensus.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What every engine behind {@link ReplicatedLog} does when its disk fails or a peer lies. */
@Tag("full")
public abstract class FailureContract {
    /** The only member. */
    protected static final MemberId A = new MemberId("a");

    /** A peer that is no member. */
    protected static final MemberId B = new MemberId("b");

    @TempDir
    private Path directory;

    private final CompletableFuture<String> fatal = new CompletableFuture<>();
    private Member member;

    /** A member alone, its disk, and a peer that may send it anything. */
    public interface Member extends AutoCloseable {
        ReplicatedLog log();

        /** Makes every write fail from now on. */
        void failDisk();

        /** Says from now on whether the disk is full. */
        void fillDisk(boolean full);

        JournalMachine machine();

        /** How often the disk was used after its first failure. */
        int triesAfterFailure();

        /** Messages that {@link #B} has no right to send, in a group that is in {@code term}. */
        List<byte[]> forgeries(long term) throws Exception;

        /** Sends a message as {@link #B}. */
        CompletableFuture<byte[]> sendAsPeer(byte[] message) throws Exception;

        @Override
        void close();
    }

    /** Starts {@link #A} with files below {@code directory}; {@code fatal} is told why it cannot go on. */
    protected abstract Member start(Path directory, CompletableFuture<String> fatal) throws Exception;

    @BeforeEach
    void start() throws Exception {
        member = start(directory, fatal);
        await("the member leads", () -> member.log().status().isLeader());
        member.log().propose(new byte[] {1}).get(1, TimeUnit.MINUTES);
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @Test
    @DisplayName("G6: after a failed fsync the member acknowledges nothing, never tries again and tells its host")
    void failedFsync_endsTheMember() throws Exception {
        member.failDisk();
        ReplicatedLog log = member.log();

        ErrorCode outcome = codeOf(log.propose(new byte[] {2}));

        assertThat(outcome).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(fatal.get(1, TimeUnit.MINUTES)).contains("append");
        assertThat(log.status().role()).isEqualTo(LogStatus.Role.FAILED);
        assertThat(codeOf(log.propose(new byte[] {3}))).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(codeOf(log.readBarrier())).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(member.triesAfterFailure()).isZero();
    }

    @Test
    void fullDisk_refusesWritesAndNothingElse_untilThereIsRoomAgain() throws Exception {
        ReplicatedLog log = member.log();
        member.fillDisk(true);

        assertThat(codeOf(log.propose(new byte[] {2}))).isEqualTo(ErrorCode.NO_SPACE);
        assertThat(codeOf(log.snapshot())).isEqualTo(ErrorCode.NO_SPACE);
        assertThat(log.readBarrier().get(1, TimeUnit.MINUTES)).isPositive();
        assertThat(log.status().isLeader()).isTrue();

        member.fillDisk(false);
        assertThat(log.propose(new byte[] {3}).get(1, TimeUnit.MINUTES)).isEqualTo(new byte[] {'2'});
        assertThat(fatal).isNotDone();
    }

    @Test
    void snapshotRightAfterAWrite_holdsThatWrite() throws Exception {
        ReplicatedLog log = member.log();
        long before = 0;
        for (int i = 0; i < 5; i++) {
            long index = log.propose(new byte[] {2})
                    .thenCompose(applied -> log.snapshot())
                    .get(1, TimeUnit.MINUTES);
            assertThat(index).isGreaterThan(before);
            before = index;
        }
    }

    @Test
    void snapshotThatFails_endsNothingAndTheNextOneTriesAgain() throws Exception {
        ReplicatedLog log = member.log();
        member.machine().failSnapshots(true);
        assertThat(log.snapshot()).failsWithin(Duration.ofSeconds(20));

        assertThat(log.propose(new byte[] {2}).get(1, TimeUnit.MINUTES)).isEqualTo(new byte[] {'2'});
        member.machine().failSnapshots(false);
        assertThat(log.snapshot().get(1, TimeUnit.MINUTES)).isPositive();
        assertThat(log.propose(new byte[] {3}).get(1, TimeUnit.MINUTES)).isEqualTo(new byte[] {'3'});
        assertThat(fatal).isNotDone();
    }

    @Test
    void closedDuringASnapshot_itsWriterIsAwaitedAndNotInterrupted() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch closed = new CountDownLatch(1);
        CompletableFuture<String> met = new CompletableFuture<>();
        member.machine().beforeEachSnapshot(() -> {
            begun.countDown();
            try {
                met.complete(closed.await(2, TimeUnit.SECONDS) ? "left behind" : "awaited");
            } catch (InterruptedException e) {
                met.complete("interrupted");
            }
        });
        member.log().propose(new byte[] {2}).thenCompose(applied -> member.log().snapshot());
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();

        member.log().close();
        closed.countDown();

        assertThat(met.get(1, TimeUnit.MINUTES)).isEqualTo("awaited");
    }

    @Test
    @DisplayName("attack 38: forged, foreign and absurd messages change nothing")
    void forgedMessages_areRefused() throws Exception {
        ReplicatedLog log = member.log();
        long term = log.status().term();

        for (byte[] message : member.forgeries(term))
            assertThat(codeOf(member.sendAsPeer(message))).isEqualTo(ErrorCode.INVALID_ARGUMENT);

        assertThat(log.status().term()).isEqualTo(term);
        assertThat(log.status().isLeader()).isTrue();
        assertThat(log.propose(new byte[] {2}).get(1, TimeUnit.MINUTES)).isEqualTo(new byte[] {'2'});
    }

    private static ErrorCode codeOf(CompletableFuture<?> result) throws Exception {
        Throwable failure = result.handle((value, error) -> error).get(1, TimeUnit.MINUTES);
        return failure instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
    }
}
