package dev.attune.services.files.catalog;

import dev.attune.access.Principal;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.FileKeys;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.http.Accidents;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.SpellChecker;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import java.util.List;
import java.util.regex.Pattern;

/** Finds mistyped names of environments. Blocks. */
public final class EnvironmentNames {
    // Digits, and a letter on its own as in zone-a, number the members of a series.
    private static final Pattern NUMBERING = Pattern.compile("\\d|(?<![A-Za-z\\d])[A-Za-z](?![A-Za-z\\d])");

    private EnvironmentNames() {}

    /** Adds a note if the name of a new environment is one typing mistake from that of another. */
    public static void checkCreation(StoreView view, String environment) {
        Principal caller = Accidents.findCaller().orElse(null);
        if (caller == null || Accidents.isAccepted(WarningCode.SIMILAR_NAME)) return;
        String meant = view.computeOnce(List.of(WarningCode.SIMILAR_NAME, environment), String.class, () -> {
            if (wasCreated(view, environment)) return "";
            return listVisible(view.store(), caller).stream()
                    .filter(each -> isMistyped(environment, each))
                    .findFirst()
                    .orElse("");
        });
        if (!meant.isEmpty())
            RequestWarnings.addNote("This creates the environment " + environment + ". Did you mean " + meant + "?");
    }

    private static boolean isMistyped(String name, String other) {
        return SpellChecker.countMistakes(name, other) <= 1
                && !NUMBERING
                        .matcher(name)
                        .replaceAll("")
                        .equals(NUMBERING.matcher(other).replaceAll(""));
    }

    /**
     * Fails with {@code NOT_FOUND} if nothing is stored about an environment. A deleted one still has its history.
     *
     * @param forRule whether the caller may have meant to prepare a new environment
     */
    static void requireKnown(KeyspaceClient store, Principal caller, String environment, boolean forRule) {
        if (Accidents.isAccepted(WarningCode.UNKNOWN_ENVIRONMENT)) return;
        for (ReadLevel level : List.of(ReadLevel.STALE, ReadLevel.LINEARIZABLE))
            if (new Transactions(store)
                    .read(
                            level,
                            view -> wasCreated(view, environment)
                                    || view.get(EnvironmentSettings.key(environment))
                                            .isPresent())) return;
        String suggestion = SpellChecker.findNearest(environment, listVisible(store, caller))
                .map(meant -> " Did you mean " + meant + "?")
                .orElse("");
        throw new AttuneException(
                ErrorCode.NOT_FOUND,
                "There is no environment " + environment + "." + suggestion
                        + (forRule ? " To create it, run: attune environment create " + environment : ""));
    }

    private static boolean wasCreated(StoreView view, String environment) {
        return view.firstKey(FileKeys.ofEnvironment(environment)).isPresent()
                || view.get(CatalogEntry.key(environment, "")).isPresent();
    }

    private static List<String> listVisible(KeyspaceClient store, Principal caller) {
        return new CatalogReader(store)
                .listNames("", ReadLevel.STALE)
                .only(caller.rights()::sees)
                .names();
    }
}
