package dev.attune.facades.openfeature;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Maps flagd's selectors to applications. */
final class FlagSelector {
    // Watches and caches retain selectors.
    private static final int LENGTH_MAX = 256;

    private FlagSelector() {}

    /**
     * The flags of one application that a selector matches.
     *
     * @param flagSetIds empty for all flags
     */
    record Source(String application, Set<String> flagSetIds) {
        FlagSet filter(FlagSet flags) {
            return flagSetIds.isEmpty() ? flags : flags.select(flagSetIds);
        }
    }

    /** Returns the sources to try. The first one that has a matching flag is served. */
    static List<Source> parse(String selector, String defaultApplication) {
        if (selector.isEmpty()) return List.of(new Source(defaultApplication, Set.of()));
        if (selector.length() > LENGTH_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "selector: too long (expected: <= " + LENGTH_MAX + " characters)");
        int equals = selector.indexOf('=');
        String key = equals < 0 ? "source" : selector.substring(0, equals);
        String value = selector.substring(equals + 1);
        if (key.equals("source") && isApplicationName(value)) return List.of(new Source(value, Set.of()));
        if (!key.equals(FlagSet.FLAG_SET_ID))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "selector: not supported (expected: APPLICATION, source=APPLICATION or flagSetId=ID)");
        List<Source> sources = new ArrayList<>(List.of(new Source(defaultApplication, Set.of(value))));
        if (isApplicationName(value)) sources.add(new Source(value, Set.of(value, "")));
        return sources;
    }

    private static boolean isApplicationName(String name) {
        try {
            Names.require("application", name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
