package dev.attune.config.change;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.util.Locale;

/**
 * An entry in the index of scheduled changes, which is sorted by time.
 *
 * @param atMillis epoch milliseconds
 */
public record ScheduledRelease(long atMillis, String environment, String id) {
    private static final String FOLDER = "change-due/";
    private static final KeyRange ALL = KeyRange.prefix(SystemKeys.of(FOLDER));

    public static KeyRange all() {
        return ALL;
    }

    public static ScheduledRelease parse(Bytes key) {
        String[] parts = key.toUtf8().split("/", -1);
        return new ScheduledRelease(Long.parseLong(parts[1]), parts[2], parts[3]);
    }

    public Bytes key() {
        return SystemKeys.of(String.format(Locale.ROOT, "%s%015d/%s/%s", FOLDER, atMillis, environment, id));
    }
}
