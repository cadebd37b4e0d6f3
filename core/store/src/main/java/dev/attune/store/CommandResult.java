package dev.attune.store;

import dev.attune.model.ErrorCode;
import dev.attune.model.kv.OperationResult;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying a {@link Command}. It is the same on every member.
 *
 * @param revision the store revision after the command, even if it changed nothing or was refused
 * @param error null on success
 * @param message the error message; empty on success
 * @param result the result of a mutation; null for other commands and for errors
 */
public record CommandResult(
        long revision,
        @Nullable ErrorCode error,
        String message,
        @Nullable OperationResult result) {
    public static CommandResult ok(long revision, @Nullable OperationResult result) {
        return new CommandResult(revision, null, "", result);
    }

    public static CommandResult refused(long revision, ErrorCode error, String message) {
        return new CommandResult(revision, error, message, null);
    }
}
