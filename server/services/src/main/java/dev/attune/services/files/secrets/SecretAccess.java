package dev.attune.services.files.secrets;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;

/**
 * Tests whether a caller may read a secret that can come from any file of an environment. That needs {@code read-secret} on the secret's whole
 * application, or on a file of it in which the secret is written. Only the second case reads the store, without waiting. Use an instance for
 * one request or update. Not thread-safe.
 */
public final class SecretAccess implements Predicate<MatchResult> {
    private final KeyspaceClient store;
    private final String environment;
    private final FilePermissions permissions;
    private final Map<String, Files> applications = new HashMap<>();

    public SecretAccess(KeyspaceClient store, String environment, FilePermissions permissions) {
        this.store = store;
        this.environment = environment;
        this.permissions = permissions;
    }

    /** Returns whether a caller may read a secret that is written in a file, and is encrypted for an application. */
    public static boolean mayReadWritten(Coordinate file, String application, FilePermissions permissions) {
        return application.equals(file.application())
                ? permissions.allows(Verb.READ_SECRET, file)
                : permissions.allowsAll(Verb.READ_SECRET, file.environment(), application);
    }

    /** Adds a release that the store may not have, such as one on which instances vote. */
    public void addRelease(Coordinate file, Format format, Bytes content) {
        if (file.environment().equals(environment)
                && !readsAll(file.application())
                && permissions.allows(Verb.READ_SECRET, file))
            locate(file.application()).permitted.add(file, format, content);
    }

    @Override
    public boolean test(MatchResult encrypted) {
        String application = encrypted.group(2);
        return readsAll(application)
                || (permissions.allows(Verb.READ_SECRET, environment, application, "")
                        && isName(application)
                        && locate(application).permit(encrypted));
    }

    /** Selects the secrets that a caller may decrypt for a file. They include those of its application that no file has, as from the encryption API. */
    public Predicate<MatchResult> orUnstored(Coordinate file) {
        return or(each -> each.group(2).equals(file.application())
                && permissions.allows(Verb.READ_SECRET, file)
                && locate(file.application()).others.find(each).isEmpty());
    }

    /** Returns the grants that the caller lacks for the secrets in a value, as the CLI takes them. */
    public List<String> listMissingGrants(String value) {
        if (!value.contains(SecretSyntax.ENCRYPTED_START)) return List.of();
        return SecretSyntax.ENCRYPTED
                .matcher(value)
                .results()
                .filter(each -> isName(each.group(2)) && !test(each))
                .map(each -> environment + "/" + each.group(2) + "/"
                        + locate(each.group(2))
                                .others
                                .find(each)
                                .map(Coordinate::file)
                                .orElse("*") + ":read-secret")
                .toList();
    }

    /** An altered value can name any application. */
    private static boolean isName(String application) {
        try {
            Names.require("application", application);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private boolean readsAll(String application) {
        return permissions.allowsAll(Verb.READ_SECRET, environment, application);
    }

    /** The files of one application, divided by whether the caller may read their secrets. */
    private final class Files {
        private final SecretLocator permitted;
        private final SecretLocator referenced;
        private final SecretLocator others;

        Files(String application) {
            Predicate<Coordinate> granted = file -> permissions.allows(Verb.READ_SECRET, file);
            permitted = new SecretLocator(store, environment, application, granted, ReadLevel.STALE);
            referenced = new SecretLocator(store, environment, application, granted, ReadLevel.STALE).withReferences();
            others = new SecretLocator(store, environment, application, granted.negate(), ReadLevel.STALE)
                    .withChanges()
                    .withReferences();
        }

        /** A reference may name a file that took the value from another, so it counts only if no other file has the secret. */
        boolean permit(MatchResult encrypted) {
            return permitted.find(encrypted).isPresent()
                    || (others.find(encrypted).isEmpty()
                            && referenced.find(encrypted).isPresent());
        }
    }

    private Files locate(String application) {
        return applications.computeIfAbsent(application, Files::new);
    }
}
