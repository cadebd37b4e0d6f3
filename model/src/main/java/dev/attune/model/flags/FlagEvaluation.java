package dev.attune.model.flags;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of evaluating a flag. */
public sealed interface FlagEvaluation {
    Map<String, ?> metadata();

    /**
     * A successful evaluation.
     *
     * @param value null if the application's own default applies
     * @param reason one of OpenFeature's resolution reasons
     * @param variant empty if there is no value
     * @param random whether chance alone decided between this variant and others, so that their users are comparable
     * @param userHash if the variant is random, the hash of the value that {@code fractional} bucketed by
     */
    record Value(
            @Nullable Object value,
            String reason,
            String variant,
            Map<String, ?> metadata,
            boolean random,
            int userHash)
            implements FlagEvaluation {}

    /** A failed evaluation. */
    record Failure(Code code, String details, Map<String, ?> metadata) implements FlagEvaluation {}

    /** OpenFeature's error codes. */
    enum Code {
        FLAG_NOT_FOUND,
        PARSE_ERROR,
        TYPE_MISMATCH,
        INVALID_CONTEXT,
        GENERAL
    }
}
