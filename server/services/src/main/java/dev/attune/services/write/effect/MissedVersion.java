package dev.attune.services.write.effect;

import dev.attune.config.record.Excerpts;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An overlay or a canary rule whose instances do not get the values of a write.
 *
 * @param file the overlay's file, or the file that has the rule
 * @param rule the name of the canary rule; empty for an overlay
 * @param release the release that its instances have
 * @param keys the written keys that differ there; empty for a file without keys
 * @param instances the ids of the application's instances that are known to get this version
 * @param edited in a preview, the overlay's content with the written keys; null if they cannot be copied
 */
public record MissedVersion(
        Coordinate file,
        String rule,
        long release,
        List<String> keys,
        List<String> instances,
        @Nullable Bytes edited) {
    private static final int NAMES_MAX = 3;
    private static final int NAME_LENGTH_MAX = 80;

    /** Returns a description without any values, which may be secrets. */
    public String describe() {
        return (rule.isEmpty() ? "Overlay " + file.cluster() : "Canary rule " + rule) + " of " + file.application()
                + "/" + file.file()
                + (keys.isEmpty() ? " keeps its own content." : " does not get the change of " + abbreviate(keys) + ".")
                + (instances.isEmpty() ? "" : " It serves " + abbreviate(instances) + ".");
    }

    private static String abbreviate(List<String> names) {
        return names.stream()
                        .limit(NAMES_MAX)
                        .map(each -> Excerpts.truncate(each, NAME_LENGTH_MAX))
                        .collect(Collectors.joining(", "))
                + (names.size() > NAMES_MAX ? " (+" + (names.size() - NAMES_MAX) + ")" : "");
    }
}
