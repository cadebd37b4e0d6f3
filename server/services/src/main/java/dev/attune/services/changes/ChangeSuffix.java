package dev.attune.services.changes;

import java.util.Optional;
import java.util.regex.Pattern;

/** Stores the id of a change at the end of a release's message, because a release has no field for it. Wire-stable. */
public final class ChangeSuffix {
    private static final Pattern STORED = Pattern.compile(" \\(change ([A-Za-z0-9]{1,32})\\)$");

    private ChangeSuffix() {}

    public static String encode(String change) {
        return " (change " + change + ")";
    }

    /** Returns the id of the change that made a release with this message. */
    public static Optional<String> decode(String message) {
        return STORED.matcher(message).results().findFirst().map(each -> each.group(1));
    }

    public static String strip(String message) {
        return STORED.matcher(message).replaceFirst("");
    }
}
