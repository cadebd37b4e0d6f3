package dev.attune.server.datadir;

import dev.attune.model.text.UrlCredentials;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/**
 * Describes exceptions for users. The message of a file exception is only a path, and some network exceptions have
 * none.
 */
public final class FailureMessages {
    private FailureMessages() {}

    /** Returns a one-line description, which is never empty. */
    public static String text(Throwable failure) {
        return UrlCredentials.hide(describe(failure));
    }

    private static String describe(Throwable failure) {
        if (failure instanceof NoSuchFileException missing) return missing.getFile() + " does not exist";
        if (failure instanceof AccessDeniedException denied) return denied.getFile() + ": permission denied";
        if (failure instanceof FileSystemException other && other.getReason() != null)
            return other.getFile() + ": " + other.getReason();
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
    }
}
