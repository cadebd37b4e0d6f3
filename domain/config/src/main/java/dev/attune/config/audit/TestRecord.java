package dev.attune.config.audit;

import dev.attune.model.rollout.StopCause;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One test of a write on its canaries. It is part of the {@link WriteResult}.
 *
 * @param number 2 after a failed test; otherwise 1, also for a test that begins again on another canary
 * @param canaries the first few, each as {@code APPLICATION/ID}
 * @param cause null unless it has failed or was stopped
 * @param harmed the applications that made it fail; empty if that is not known
 * @param reason a sentence for people; may be empty
 * @param endMillis 0 while it runs. Both times are in epoch milliseconds
 */
public record TestRecord(
        int number,
        List<String> canaries,
        Outcome outcome,
        @Nullable StopCause cause,
        List<String> harmed,
        String reason,
        long startMillis,
        long endMillis) {
    /** The outcomes of a test. The names are stored. */
    public enum Outcome {
        RUNNING,
        PASSED,
        /** The write went on without evidence. */
        NOT_JUDGED,
        FAILED,
        /** The canary had no work, so another one takes over. */
        IDLE,
        /** The write was stopped before a verdict. */
        STOPPED
    }

    public TestRecord {
        canaries = List.copyOf(canaries);
        harmed = List.copyOf(harmed);
    }

    public static TestRecord start(int number, List<String> canaries, long nowMillis) {
        return new TestRecord(number, canaries, Outcome.RUNNING, null, List.of(), "", nowMillis, 0);
    }

    /** @param stop null unless the test has failed or was stopped */
    public TestRecord end(Outcome result, @Nullable StopRecord stop, String why, long nowMillis) {
        return new TestRecord(
                number,
                canaries,
                result,
                stop == null ? null : stop.cause(),
                stop == null ? List.of() : stop.harmed(),
                why,
                startMillis,
                nowMillis);
    }
}
