package dev.attune.cli.migration;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options that select and rename the files of an import.
 *
 * @param environment the target environment
 * @param part the environment or namespace to import from the source; null if it has only one
 * @param profiles the Spring profiles whose files are imported, in addition to the one named like the environment
 * @param applications the names that are applications, although they look like a profile of another application
 * @param renames new names for applications, clusters and files of the source
 * @param excludes patterns of paths that are skipped
 */
public record ImportOptions(
        String environment,
        @Nullable String part,
        Set<String> profiles,
        Set<String> applications,
        Map<String, String> renames,
        List<String> excludes) {

    public ImportOptions {
        profiles = Set.copyOf(profiles);
        applications = Set.copyOf(applications);
        renames = Map.copyOf(renames);
        excludes = List.copyOf(excludes);
    }

    /** Returns options that import everything into this environment. */
    public static ImportOptions of(String environment) {
        return new ImportOptions(environment, null, Set.of(), Set.of(), Map.of(), List.of());
    }

    /** Returns these options for a source that has only one environment or namespace. */
    public ImportOptions withoutPart() {
        return new ImportOptions(environment, null, profiles, applications, renames, excludes);
    }

    boolean excludes(String path) {
        return excludes.stream().anyMatch(each -> matches(each, path));
    }

    static boolean matches(String pattern, String path) {
        return FileSystems.getDefault().getPathMatcher("glob:" + pattern).matches(Path.of(path));
    }
}
