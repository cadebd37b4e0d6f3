package dev.attune.services.files.rules;

import com.google.common.collect.Maps;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProfileRules;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.checks.Schemas;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of a key that enters a file without the rule that another file has for it, as after a rename. */
record EscapedKeys(ApplicationFiles before, ApplicationFiles after, Schemas schemas) {
    // Beyond this many files with rules, comparing each file with each rule would slow a large write down.
    private static final int UNRELATED_MAX = 16;
    private static final Pattern AFTER_STEM = Pattern.compile("[-.][^/]*$");

    void check(Coordinate file) {
        if (!isChecked(file)) return;
        findRefusedValues(file)
                .forEach((other, path) -> RequestWarnings.add(
                        WarningCode.UNPROTECTED,
                        file + " has no schema, and that of " + other + " would refuse its value of " + path + "."));
        listRelated(file).forEach((other, settings) -> checkEnvironmentKeys(file, other, settings));
    }

    boolean isChecked(Coordinate file) {
        return after.exists(file) && !Format.isFixed(file.file());
    }

    /** Returns the path of a new or newly imported value, by the name of each other file whose schema would refuse it. */
    Map<String, String> findRefusedValues(Coordinate file) {
        if (Stream.concat(Stream.of(file.file()), listBases(file).stream())
                .anyMatch(each -> !settingsOf(each).schema().isEmpty())) return Map.of();
        Map<String, String> refused = new TreeMap<>();
        Set<String> seen = new HashSet<>(Set.of(""));
        listRelated(file).forEach((other, settings) -> {
            if (seen.add(settings.schema()))
                findRefusedValue(file, file.application(), settings.schema())
                        .ifPresent(path -> refused.put(other, path));
        });
        return refused;
    }

    /** @param owner the application that has the schema */
    Optional<String> findRefusedValue(Coordinate file, String owner, String schemaFile) {
        return after.locate(owner, schemaFile, file.cluster()).flatMap(source -> {
            FileSchema schema = schemas.compile(source, after.read(source).bytes());
            List<String> refused = new ArrayList<>(schema.findRefusedValues(after.readLayers(file)));
            if (!refused.isEmpty()) refused.removeAll(schema.findRefusedValues(before.readLayers(file)));
            return refused.stream().findFirst();
        });
    }

    Stream<String> listNewKeys(Coordinate file) {
        return after.outline(file).keys().stream()
                .filter(key -> !before.outline(file).keys().contains(key));
    }

    private FileSettings settingsOf(String file) {
        return after.settings().getOrDefault(file, FileSettings.NONE);
    }

    private List<String> listBases(Coordinate file) {
        return after.bases().getOrDefault(file.file(), List.of());
    }

    private Map<String, FileSettings> listRelated(Coordinate file) {
        boolean few = after.settings().size() <= UNRELATED_MAX;
        return Maps.filterKeys(
                after.settings(),
                other -> !other.equals(file.file()) && (few || stem(other).equals(stem(file.file()))));
    }

    private static String stem(String file) {
        return AFTER_STEM.matcher(file).replaceFirst("");
    }

    /** The pattern {@code *} says something about its file, and nothing about a key. */
    void checkEnvironmentKeys(Coordinate file, String other, FileSettings settings) {
        KeyPatterns theirs = new KeyPatterns(settings.environmentKeys().stream()
                .filter(each -> !each.equals("*"))
                .toList());
        if (theirs.patterns().isEmpty()) return;
        KeyPatterns mine =
                new KeyPatterns(ProfileRules.listEnvironmentKeys(file.file(), listBases(file), this::settingsOf));
        after.outline(file).keys().stream()
                .filter(key -> theirs.matchesAnySpelling(key)
                        && !mine.matchesAnySpelling(key)
                        && !before.outline(file).keys().contains(key))
                .findFirst()
                .ifPresent(key -> RequestWarnings.add(
                        WarningCode.UNPROTECTED,
                        key + " is an environment key of " + other + ", but not of " + file
                                + ", so a promotion can copy it."));
    }
}
