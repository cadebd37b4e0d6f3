package dev.attune.services.delivery.changes;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names a change at the end of a release's message, for people. A writer can type the same words, so only the
 * record of the write says which change has made a release. Wire-stable.
 */
public final class ChangeSuffix {
    private static final Pattern STORED = Pattern.compile(" \\(change ([A-Za-z0-9]{1,32})\\)$");

    private ChangeSuffix() {}

    public static String encode(String change) {
        return " (change " + change + ")";
    }

    /** Returns the only id that the change of a release with this message can have; empty if no change has made it. */
    public static Optional<String> findCandidate(String message) {
        return STORED.matcher(message).results().findFirst().map(each -> each.group(1));
    }

    /** Returns a message without the suffix of its change, whose id is empty for none. */
    public static String strip(String message, String change) {
        return change.isEmpty() ? message : message.replace(encode(change), "");
    }
}
