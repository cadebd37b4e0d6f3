package dev.attune.cli.apply;

import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.apply.DriftState;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.resolve.Imports;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes a new file public if another application of the same source uses it, and the source has no settings that could say so. */
final class PublicFileInference {
    private static final Pattern REFERENCE = Pattern.compile("(?<!\\$)\\$\\{([A-Za-z0-9._:/-]+)#");
    private static final DesiredSettings PUBLIC = new DesiredSettings(true, null, null, null, null, null);

    private PublicFileInference() {}

    static void apply(List<PlannedFile> files, Collection<String> notes) {
        Set<String> created = new HashSet<>();
        for (PlannedFile each : files)
            if (each.drift().kind() == DriftState.NEW) created.add(ImportedEnvironment.settingsKey(each.file()));
        Set<String> used = new HashSet<>();
        for (PlannedFile each : files)
            findUsed(each, created)
                    .filter(name -> !name.startsWith(each.file().application() + "/"))
                    .forEach(used::add);
        files.replaceAll(each -> {
            String name = ImportedEnvironment.settingsKey(each.file());
            if (each.drift().kind() != DriftState.NEW
                    || !each.file().cluster().equals(Coordinate.DEFAULT_CLUSTER)
                    || !used.contains(name)) return each;
            notes.add(name + " becomes public, because another application of the source uses it.");
            DesiredFile given = each.desired();
            return new PlannedFile(each.file(), given.with(given.base(), PUBLIC), each.drift());
        });
    }

    private static Stream<String> findUsed(PlannedFile planned, Set<String> created) {
        String text = planned.text();
        Set<String> names = PlannedFile.findNames(text);
        // An escape could hide a name.
        boolean escapes = text.indexOf('\\') >= 0 || text.contains("&#");
        if (names.isEmpty() || (!escapes && names.stream().noneMatch(created::contains))) return Stream.empty();
        String name = planned.file().file();
        Map<String, String> keys = Documents.findKeys(name, Format.of(name), Bytes.utf8(text), ParseLimits.DEFAULT)
                .orElse(Map.of());
        return keys.entrySet().stream()
                .flatMap(each -> Imports.isImport(each.getKey())
                        ? Stream.of(each.getValue().split(",", -1)).map(String::strip)
                        : REFERENCE.matcher(each.getValue()).results().map(match -> match.group(1)));
    }
}
