package dev.attune.config.resolve;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.config.Placeholders;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles references to keys of other files, which are placeholders with a name like {@code app/file#key}. They are
 * resolved at release time; all other placeholders are left to the reader.
 */
public final class References {
    /** Matches an escaped dollar-brace, or any placeholder that the first release format treated as a reference. */
    private static final Pattern FIRST_FORMAT =
            Pattern.compile("\\$\\$\\{|\\$\\{([A-Za-z0-9_./#\\[\\]@-]{1,512})(?::([^{}]*))?}");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_./#\\[\\]@-]{1,512}");

    private References() {}

    /** Whether a placeholder of this name is a reference to another file. */
    static boolean isForeign(String name) {
        return name.indexOf('#') >= 0 && NAME.matcher(name).matches();
    }

    /** Returns the bindings that refer to other files. A release of the first format has others too. */
    public static Map<String, String> foreign(Map<String, String> bindings) {
        Map<String, String> foreign = new LinkedHashMap<>(bindings);
        foreign.keySet().removeIf(name -> !isForeign(name));
        return foreign;
    }

    /**
     * Returns the replacement for each placeholder in the values that was resolved at release time.
     *
     * @param fixed whether the release has the first format, which resolved every placeholder
     */
    public static Map<String, String> pieces(
            Collection<String> values, Map<String, String> bindings, boolean fixed, ParseLimits limits) {
        Map<String, String> pieces = new LinkedHashMap<>();
        DerivedMemoryLimit limit = ExpansionLimit.forStoredFiles(limits);
        BiConsumer<String, String> add = (piece, replacement) -> {
            limit.countText(replacement.length());
            pieces.put(piece, replacement);
        };
        for (String value : values) {
            if (Placeholders.isPlain(value)) continue;
            if (fixed) first(value, bindings, add);
            else if (!bindings.isEmpty())
                for (Placeholders.Written each : Placeholders.in(value, limit::count)) {
                    String bound = isForeign(each.name()) ? bindings.get(each.name()) : null;
                    if (bound != null) add.accept(each.text(), bound);
                }
        }
        return pieces;
    }

    private static void first(String value, Map<String, String> bindings, BiConsumer<String, String> add) {
        Matcher matcher = FIRST_FORMAT.matcher(value);
        while (matcher.find()) {
            String name = matcher.group(1);
            String put = name == null ? "${" : bindings.getOrDefault(name, matcher.group(2));
            if (put != null) add.accept(matcher.group(), put);
        }
    }
}
