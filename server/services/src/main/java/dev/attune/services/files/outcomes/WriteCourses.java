package dev.attune.services.files.outcomes;

import dev.attune.api.ApiValues;
import dev.attune.api.rollouts.IntentAdvice;
import dev.attune.api.rollouts.WriteCourse;
import dev.attune.api.rollouts.WriteStop;
import dev.attune.api.rollouts.WriteTest;
import dev.attune.config.audit.StopRecord;
import dev.attune.config.audit.TestRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.model.rollout.StopCause;
import java.util.Locale;
import java.util.Optional;

/** Converts the tests and the stop of a write to the records of the REST API, and words the advice. */
public final class WriteCourses {
    private WriteCourses() {}

    public static WriteCourse toResponse(String environment, long write, WriteResult result) {
        StopRecord stop = result.stop();
        return new WriteCourse(
                ApiValues.emptyToNull(
                        result.tests().stream().map(WriteCourses::toResponse).toList()),
                stop == null
                        ? null
                        : new WriteStop(
                                toWord(stop.cause()),
                                ApiValues.emptyToNull(stop.by()),
                                ApiValues.emptyToNull(stop.harmed()),
                                findRepeatCommand(environment, write, stop).orElse(null),
                                stop.repetition() == StopRecord.Repetition.INTENDED ? true : null));
    }

    private static WriteTest toResponse(TestRecord test) {
        StopCause cause = test.cause();
        return new WriteTest(
                test.number(),
                test.canaries(),
                toWord(test.outcome()),
                cause == null ? null : toWord(cause),
                ApiValues.emptyToNull(test.harmed()),
                ApiValues.emptyToNull(test.reason()),
                ApiValues.time(test.startMillis()),
                ApiValues.timeOrNull(test.endMillis()));
    }

    /** Returns the name of a constant in the API. */
    public static String toWord(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the command that repeats a stopped write, if that is advised. */
    public static Optional<String> findRepeatCommand(String environment, long write, StopRecord stop) {
        return switch (stop.repetition()) {
            case NONE -> Optional.empty();
            case RETEST -> Optional.of(IntentAdvice.retestWrite(environment, write));
            case INTENDED -> Optional.of(IntentAdvice.repeatWrite(environment, write));
        };
    }
}
