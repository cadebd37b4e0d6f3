package dev.attune.services.files.catalog;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.warnings.WarningCode;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Names;
import dev.attune.model.text.SpellChecker;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.Collection;
import java.util.Optional;

/**
 * A name that refers to nothing.
 *
 * @param kind what it should name, such as "application"
 * @param meant a similar name that exists
 */
public record UnknownName(String kind, String name, Optional<String> meant) {
    /** Returns whether a text can name an environment or application, which a pattern cannot. */
    public static boolean isWellFormed(String text) {
        try {
            Names.require("name", text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Looks for a name among those that exist. */
    public static Optional<UnknownName> find(String kind, String name, Collection<String> known) {
        return known.contains(name)
                ? Optional.empty()
                : Optional.of(new UnknownName(kind, name, SpellChecker.findNearest(name, known)));
    }

    /** Looks for an environment, and for an application unless that is empty. Suggests only what the caller may see. Blocks. */
    public static Optional<UnknownName> find(
            KeyspaceClient store, FilePermissions caller, String environment, String application) {
        CatalogReader catalog = new CatalogReader(store);
        if (catalog.exists(environment, application, ReadLevel.STALE)) return Optional.empty();
        return find(
                        "environment",
                        environment,
                        catalog.listNames("", ReadLevel.STALE)
                                .only(caller::sees)
                                .names())
                .or(() -> find(
                        "application",
                        application,
                        catalog.listNames(environment, ReadLevel.STALE)
                                .only(each -> caller.allows(Verb.READ, environment, each, ""))
                                .names()));
    }

    /** Returns the end of a sentence, and the suggestion. */
    public String describe() {
        return "there is no " + kind + " " + name + "."
                + meant.map(other -> " Did you mean " + other + "?").orElse("");
    }

    /** Warns that a rule with this name has no effect. */
    public void warn(String rule) {
        RequestWarnings.add(WarningCode.MATCHES_NOTHING, rule + " matches nothing: " + describe());
    }
}
