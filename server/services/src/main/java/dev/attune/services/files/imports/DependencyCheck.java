package dev.attune.services.files.imports;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.Accidents;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the settings that leave a file without its import. It refuses them as an accident, and returns a note if they are forced or accepted.
 * Thread-safe; blocks.
 */
public final class DependencyCheck {
    private static final int NAMED_MAX = 5;

    private final KeyspaceClient reads;
    private final Coordinate file;
    private final boolean force;

    public DependencyCheck(KeyspaceClient reads, Coordinate file, boolean force) {
        this.reads = reads;
        this.file = file;
        this.force = force;
    }

    /** Checks whether these settings make a file private that other applications import. */
    public Optional<String> checkSettings(FileSettings wanted) {
        String own = file.environment() + "/" + file.application() + "/";
        Set<String> found = new Transactions(reads).run(view -> {
            FileSnapshot snapshot = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file);
            return snapshot.settings().shared() && !wanted.shared()
                    ? new Importers(view, Map.of()).find(snapshot)
                    : Set.of();
        });
        List<String> users =
                found.stream().filter(each -> !each.startsWith(own)).toList();
        if (users.isEmpty()) return Optional.empty();
        String problem = file + " is imported by " + join(users)
                + ", which still get it but cannot be released unless it is public";
        if (!force) Accidents.refuse(WarningCode.BREAKS_FILES, problem + ".");
        return Optional.of(problem);
    }

    /** Returns the first of these files, for a message. */
    public static String join(List<?> files) {
        return files.stream()
                .limit(NAMED_MAX)
                .map(String::valueOf)
                .collect(Collectors.joining(", ", "", files.size() > NAMED_MAX ? ", ..." : ""));
    }
}
