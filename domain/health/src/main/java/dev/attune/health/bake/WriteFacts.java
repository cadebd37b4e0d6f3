package dev.attune.health.bake;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the record of a write says about it, for one application.
 *
 * @param isRepair whether it was admitted during an incident
 * @param test the result of its last test
 * @param failure null unless an earlier test has failed
 * @param release null unless it followed the short test of a repair
 */
public record WriteFacts(
        WriteExcuse excuse,
        boolean isRepair,
        Test test,
        @Nullable Failure failure,
        @Nullable Release release) {
    public static final WriteFacts NONE = of(WriteExcuse.NONE);

    /** The results of a test. During an incident, it passes only if its canary is clearly better than the other instances. */
    public enum Test {
        NONE,
        NOT_JUDGED,
        PASSED
    }

    /** A test that failed on some instances, between two steps. */
    public record Failure(List<String> canaries, long fromStep, long untilStep) {
        public Failure {
            canaries = List.copyOf(canaries);
        }
    }

    /** The moment, in steps, before which only some canaries had the value. */
    public record Release(List<String> canaries, double step) {
        public Release {
            canaries = List.copyOf(canaries);
        }
    }

    /** Returns the facts of a write that had no test. */
    public static WriteFacts of(WriteExcuse excuse) {
        return new WriteFacts(excuse, false, Test.NONE, null, null);
    }
}
