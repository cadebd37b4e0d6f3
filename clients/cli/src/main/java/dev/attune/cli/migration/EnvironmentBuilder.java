package dev.attune.cli.migration;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Collects the files of an import. Everything that has no valid address is reported at once, at the end. */
final class EnvironmentBuilder {
    private static final int SHOWN_MAX = 20;

    private final ImportOptions options;
    private final SourceFiles source;
    private final Map<String, Coordinate> byPlace = new TreeMap<>();
    private final Map<Coordinate, byte[]> files = new HashMap<>();
    private final Map<Coordinate, String> paths = new HashMap<>();
    private final Map<String, DesiredSettings> settings = new TreeMap<>();
    private final List<CodedWarning> warnings = new ArrayList<>();

    EnvironmentBuilder(ImportOptions options, SourceFiles source) {
        this.options = options;
        this.source = source;
    }

    /** Returns a name from the source with the renames applied. */
    String named(String name) {
        return options.renames().getOrDefault(name, name);
    }

    /** Adds a file. {@code path} is its path in the source. */
    void put(String path, Place place, byte[] text) {
        Coordinate file;
        try {
            file = new Coordinate(options.environment(), place.application(), place.cluster(), place.file());
        } catch (IllegalArgumentException e) {
            source.refuse(path, String.valueOf(e.getMessage()));
            return;
        }
        if (text.length > SourceFiles.FILE_BYTES_MAX) {
            source.refuse(path, "too large (expected: <= " + SourceFiles.FILE_BYTES_MAX + " bytes)");
            return;
        }
        String earlier = paths.putIfAbsent(file, path);
        if (earlier != null) {
            source.refuse(path, "would be imported as " + file + ", like " + earlier);
            return;
        }
        files.put(file, text);
        byPlace.put(file.toString(), file);
    }

    /** The target address of a file. */
    record Place(String application, String cluster, String file) {}

    void skip(String path, String reason) {
        source.skipped().add(new SkippedFile(path, reason));
    }

    void note(String note) {
        source.note(note);
    }

    void warn(CodedWarning warning) {
        warnings.add(warning);
    }

    void declareFormat(String application, String file, String format) {
        updateSettings(application, file, old -> old.withFormat(format));
    }

    void updateSettings(String application, String file, UnaryOperator<DesiredSettings> update) {
        String key = application + "/" + file;
        settings.put(key, update.apply(settings.getOrDefault(key, DesiredSettings.UNCHANGED)));
    }

    /** Returns the environment. Fails if a file could not be added, unless the source is a running server. */
    ImportedEnvironment build() {
        List<String> problems = source.refused().stream()
                .map(each -> each.path() + ": " + each.reason())
                .toList();
        if (!problems.isEmpty() && !source.isLive()) {
            List<String> shown = problems.subList(0, Math.min(SHOWN_MAX, problems.size()));
            String more = problems.size() > SHOWN_MAX ? "\n… and " + (problems.size() - SHOWN_MAX) + " more" : "";
            throw new IllegalArgumentException(source.name() + ": " + problems.size()
                    + " files cannot be imported. Change their names with --rename OLD=NEW, or leave them out with"
                    + " --exclude PATTERN:\n" + String.join("\n", shown) + more);
        }
        if (files.isEmpty() && !source.isLive()) {
            String why = source.skipped().isEmpty()
                    ? ""
                    : "; for instance " + source.skipped().get(0).path() + ": "
                            + source.skipped().get(0).reason();
            throw new IllegalArgumentException(source.name() + ": contains no configuration that this command knows"
                    + " (expected: the right system with --from" + why + ")");
        }
        Map<Coordinate, byte[]> ordered = new java.util.LinkedHashMap<>();
        byPlace.values().forEach(each -> ordered.put(each, files.get(each)));
        return new ImportedEnvironment(
                "",
                ordered,
                settings.isEmpty() ? null : settings,
                null,
                source.skipped(),
                source.notes(),
                paths,
                source.refused(),
                warnings);
    }
}
