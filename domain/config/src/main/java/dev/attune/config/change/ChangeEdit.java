package dev.attune.config.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.release.Reversal;
import dev.attune.model.config.Names;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The edit of one file in a change. Its content is stored separately.
 *
 * @param delete whether the file is deleted
 * @param base the release that the edit is based on, or 0 for a new file; the change is refused if another is current
 * @param settings null if the settings stay as they are
 * @param canary null if the content is for all instances
 * @param rollback whether the edit returns to an earlier state, which pipelines must then leave alone
 * @param reversal the writes that a rollback takes back; null if that is not known
 * @param declares the keys whose tuned values in the content become the declared ones
 */
public record ChangeEdit(
        String application,
        String cluster,
        String file,
        boolean delete,
        long base,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SettingsEdit settings,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CanaryEdit canary,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean rollback,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Reversal reversal,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> declares) {
    private static final int DECLARES_LENGTH_MAX = 16 << 10;

    public ChangeEdit(
            String application,
            String cluster,
            String file,
            boolean delete,
            long base,
            @Nullable SettingsEdit settings) {
        this(application, cluster, file, delete, base, settings, null, false, null, List.of());
    }

    public ChangeEdit(String application, String cluster, String file, boolean delete, long base) {
        this(application, cluster, file, delete, base, null);
    }

    public ChangeEdit {
        declares = Objects.requireNonNullElse(declares, List.of());
        if (declares.stream().anyMatch(key -> key == null || key.isEmpty())
                || String.join(" ", declares).length() > DECLARES_LENGTH_MAX)
            throw new IllegalArgumentException(
                    "declares: an empty key, or too many (expected: <= " + DECLARES_LENGTH_MAX + " characters)");
        Names.require("application", application);
        Names.require("cluster", cluster);
        Names.requireFile("file", file);
        if (delete && canary != null)
            throw new IllegalArgumentException("text: missing (expected: the content of the canary rule)");
        if (base < 0) throw new IllegalArgumentException("base: " + base + " (expected: >= 0)");
        if (delete && base == 0) throw new IllegalArgumentException("base: 0 (expected: the release to delete)");
    }

    /** Returns whether only the instances of a canary rule get the content. */
    public boolean setsCanary() {
        return canary != null && canary.rule() != null;
    }

    /** Returns this edit with another effect on its canary rule. */
    public ChangeEdit withCanary(CanaryEdit next) {
        return new ChangeEdit(application, cluster, file, delete, base, settings, next, rollback, reversal, declares);
    }

    public ChangeEdit declaring(List<String> keys) {
        return new ChangeEdit(application, cluster, file, delete, base, settings, canary, rollback, reversal, keys);
    }
}
