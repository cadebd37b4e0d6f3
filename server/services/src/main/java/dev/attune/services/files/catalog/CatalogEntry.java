package dev.attune.services.files.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import org.jspecify.annotations.Nullable;

/**
 * The stored description of an environment or application. One with files exists without an entry too.
 *
 * @param strict whether the names one level below must be created before their first release
 * @param deleted whether the name is hidden for as long as it has no current files
 * @param deletedBy the caller who deleted it, if that is known
 */
public record CatalogEntry(
        String description,
        String owner,
        boolean strict,
        boolean deleted,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String deletedBy) {
    public static final CatalogEntry NONE = new CatalogEntry("", "", false, false);

    /** The key of the entry above all environments. */
    public static final Bytes ROOT = SystemKeys.of("catalog/root");

    private static final int LENGTH_MAX = 1_000;

    public CatalogEntry {
        if (description.length() > LENGTH_MAX || owner.length() > LENGTH_MAX)
            throw new IllegalArgumentException(
                    "description, owner: too long (expected: <= " + LENGTH_MAX + " characters)");
    }

    public CatalogEntry(String description, String owner, boolean strict, boolean deleted) {
        this(description, owner, strict, deleted, null);
    }

    /** @param application empty for the environment itself */
    public static Bytes key(String environment, String application) {
        return application.isEmpty()
                ? folder("").concat(Bytes.utf8(environment))
                : folder(environment).concat(Bytes.utf8(application));
    }

    /** Returns the key prefix of an environment's applications, or of the environments for an empty name. */
    public static Bytes folder(String environment) {
        return SystemKeys.of(environment.isEmpty() ? "catalog/env/" : "catalog/app/" + environment + "/");
    }

    public static CatalogEntry decode(@Nullable KeyValue stored) {
        return stored == null ? NONE : Records.read(stored.value(), CatalogEntry.class);
    }
}
