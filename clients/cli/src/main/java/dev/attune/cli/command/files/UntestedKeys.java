package dev.attune.cli.command.files;

import dev.attune.config.settings.DeliveryDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts the keys that need no test from and to the form {@code [APP:]PATTERN}. */
final class UntestedKeys {
    private UntestedKeys() {}

    static List<String> format(@Nullable Map<String, List<String>> stored) {
        List<String> entries = new ArrayList<>();
        if (stored != null)
            stored.forEach((application, patterns) -> patterns.forEach(each -> entries.add(
                    application.equals(DeliveryDefaults.ALL_APPLICATIONS) && !each.contains(":")
                            ? each
                            : application + ":" + each)));
        return entries;
    }

    static Map<String, List<String>> update(
            @Nullable Map<String, List<String>> stored, List<String> added, List<String> removed) {
        List<String> entries = format(stored);
        for (String each : removed)
            if (!entries.remove(each))
                throw new IllegalArgumentException("--tested-key: " + each + " is not listed (expected: "
                        + (entries.isEmpty() ? "a listed pattern" : "one of " + String.join(", ", entries)) + ")");
        entries.addAll(added);
        Map<String, List<String>> next = new TreeMap<>();
        for (String each : entries) {
            int colon = each.indexOf(':');
            next.computeIfAbsent(
                            colon < 0 ? DeliveryDefaults.ALL_APPLICATIONS : each.substring(0, colon),
                            any -> new ArrayList<>())
                    .add(each.substring(colon + 1));
        }
        return next;
    }
}
