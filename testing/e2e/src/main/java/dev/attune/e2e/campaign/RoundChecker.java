package dev.attune.e2e.campaign;

import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Judges one round while the next is in progress. It holds one at a time, so that memory is bounded however long a run is. */
final class RoundChecker implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "judge");
        thread.setDaemon(true);
        return thread;
    });
    private final CampaignSummary summary;
    private final Consumer<String> told;
    private @Nullable Future<?> under;

    RoundChecker(CampaignSummary summary, Consumer<String> told) {
        this.summary = summary;
        this.told = told;
    }

    /** Waits for the verdict on the round before, and begins with this one; what shows a violation is kept below {@code evidence}. */
    void take(Round.Finished round, Path evidence) throws InterruptedException {
        await();
        under = thread.submit(() -> summary.add(round.judge(evidence, told)));
    }

    /** Waits for the last verdict. */
    void await() throws InterruptedException {
        Future<?> last = under;
        under = null;
        if (last == null) return;
        try {
            var unused = last.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a round was not judged", e.getCause());
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
