package dev.attune.cli.migration;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.settings.EnvironmentSettingsRequest;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.model.config.Coordinate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files and settings that an import brings into an environment.
 *
 * @param from the environment that was exported, for which the secret values are encrypted; empty if unknown
 * @param files the contents to release, by address
 * @param settings the file settings by {@code application/file}, in the API's form; null if the source has none
 * @param rules the settings of the environment itself, in the API's form; null if the source has none
 * @param skipped the files that are not imported
 * @param notes remarks for the user about the imported files
 * @param origins the path of each file in the source
 * @param refused the files of a running server that cannot be imported
 */
public record ImportedEnvironment(
        String from,
        Map<Coordinate, byte[]> files,
        @Nullable Map<String, DesiredSettings> settings,
        @Nullable EnvironmentSettingsRequest rules,
        List<SkippedFile> skipped,
        List<String> notes,
        Map<Coordinate, String> origins,
        List<SkippedFile> refused,
        List<CodedWarning> warnings) {

    /** Creates an environment that was not read from a source. */
    public ImportedEnvironment(
            String from,
            Map<Coordinate, byte[]> files,
            @Nullable Map<String, DesiredSettings> settings,
            @Nullable EnvironmentSettingsRequest rules) {
        this(from, files, settings, rules, List.of(), List.of(), Map.of(), List.of(), List.of());
    }

    public ImportedEnvironment {
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
        settings = settings == null ? null : Map.copyOf(settings);
        skipped = List.copyOf(skipped);
        notes = List.copyOf(notes);
        origins = Map.copyOf(origins);
        refused = List.copyOf(refused);
        warnings = List.copyOf(warnings);
    }

    /** Returns whether the source has this path, or a folder above it, although it was not imported. */
    public boolean leavesOut(String path) {
        return Stream.concat(skipped.stream(), refused.stream())
                .anyMatch(each -> path.equals(each.path()) || path.startsWith(each.path() + "/"));
    }

    /** Returns a file's key in {@link #settings}. All overlays of a file share their settings. */
    public static String settingsKey(Coordinate file) {
        return file.application() + "/" + file.file();
    }

    /** Returns the files of one application, without the settings of the environment. Fails if it has none. */
    public ImportedEnvironment selectApplication(String application) {
        Map<Coordinate, byte[]> own = new LinkedHashMap<>(files);
        own.keySet().removeIf(file -> !file.application().equals(application));
        if (own.isEmpty())
            throw new IllegalArgumentException("the export has no application " + application
                    + " (expected: its own name, or --rename OLD=" + application + ")");
        return new ImportedEnvironment(from, own, settings, null, skipped, notes, origins, refused, warnings);
    }
}
