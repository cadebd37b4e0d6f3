package dev.attune.spring.source;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.MaskedSecrets;

/**
 * Stands in for secrets that the token may not read. Such a property holds a placeholder that fails when it is resolved.
 * Libraries that only scan raw values keep working, so an application that does not need the secret still starts.
 */
final class UnreadableSecrets {
    private static final String PREFIX = "attune.unreadable-secret ";

    private static final char SEPARATOR = '|';

    private UnreadableSecrets() {}

    /** Returns the placeholder for a key of a file. */
    static String placeholder(String key, FileContent file) {
        String name = key + " in " + file.file() + MaskedSecrets.describeImport(file, key);
        return "${" + PREFIX + (name + SEPARATOR + MaskedSecrets.findSource(file, key)).replaceAll("[:${}\\\\]", "_")
                + "}";
    }

    /** Fails with {@code PERMISSION_DENIED} if {@code name} is that of such a placeholder. */
    static void refuse(String name) {
        int end = name.startsWith(PREFIX) ? name.lastIndexOf(SEPARATOR) : -1;
        if (end > 0)
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    MaskedSecrets.describe(name.substring(PREFIX.length(), end), name.substring(end + 1)));
    }
}
