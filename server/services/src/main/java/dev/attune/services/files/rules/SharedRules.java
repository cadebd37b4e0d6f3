package dev.attune.services.files.rules;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.Imports;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.checks.Schemas;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.tuning.policy.RolloutPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of a value that escapes a rule of another application, to which an import joins it. The writer may lack the permission to read that
 * application, so a warning names only written and imported files. An instance serves one write. Not thread-safe.
 */
final class SharedRules {
    private final StoreView view;
    private final String environment;
    private final Map<Coordinate, NextFile> next;
    private final PolicyFiles policies;
    private final Schemas schemas;
    // Only stored rules count, so the first import of a repository is quiet.
    private final Map<String, ApplicationFiles> owners = new HashMap<>();
    private final Map<String, List<PolicyFiles.Found>> storedPolicies = new HashMap<>();

    SharedRules(
            StoreView view, String environment, Map<Coordinate, NextFile> next, PolicyFiles policies, Schemas schemas) {
        this.view = view;
        this.environment = environment;
        this.next = next;
        this.policies = policies;
        this.schemas = schemas;
    }

    /** Compares the written files of one application with the rules of the files that they override. */
    void checkOverrides(List<NextFile> written, ApplicationFiles after) {
        List<Coordinate> files = written.stream()
                .filter(SharedRules::mayOverride)
                .map(NextFile::file)
                .toList();
        if (files.isEmpty()) return;
        EscapedKeys keys = compareWithStored(after);
        for (Coordinate file : files)
            if (keys.isChecked(file)) listOverridden(file, after).forEach(shared -> checkOverride(file, shared, keys));
    }

    static boolean mayOverride(NextFile next) {
        return next.mayImport() || isProfileFile(next.file());
    }

    /** Compares the written public files with the schemas of their importers. {@link EscapedKeys#check} covers an importer that is written too. */
    void checkImporters() {
        List<String> applications = view.range(FileSettings.all(environment)).stream()
                .filter(each -> !FileSettings.decode(each.value()).schema().isEmpty())
                .map(each -> FileSettings.file(each.key()).application())
                .distinct()
                .toList();
        for (String application : applications) {
            EscapedKeys keys = compareWithStored(new ApplicationFiles(view, environment, application, next));
            for (Coordinate file : keys.after().list())
                if (!next.containsKey(file) && keys.isChecked(file)) checkImporter(file, keys);
        }
    }

    private void checkImporter(Coordinate file, EscapedKeys keys) {
        Optional<Coordinate> written =
                keys.after().listLayers(file).stream().filter(next::containsKey).findFirst();
        if (written.isEmpty()) return;
        for (String path : keys.findRefusedValues(file).values())
            RequestWarnings.add(
                    WarningCode.UNPROTECTED,
                    "An application that imports " + written.get() + " has a schema that would refuse its value of "
                            + path + ".");
    }

    private EscapedKeys compareWithStored(ApplicationFiles after) {
        return new EscapedKeys(new ApplicationFiles(view, environment, after.application(), Map.of()), after, schemas);
    }

    private static boolean isProfileFile(Coordinate file) {
        return file.file().startsWith("application-");
    }

    /** A profile file also overrides what the general file imports. */
    private static Stream<Coordinate> listOverridden(Coordinate file, ApplicationFiles after) {
        Stream<Coordinate> general = isProfileFile(file)
                ? after.list().stream().filter(each -> each.file().startsWith("application."))
                : Stream.empty();
        return Stream.concat(Stream.of(file), general)
                .flatMap(each -> after.listLayers(each).stream())
                .filter(each -> !each.application().equals(file.application()))
                .distinct();
    }

    private void checkOverride(Coordinate file, Coordinate shared, EscapedKeys keys) {
        ApplicationFiles owner = owners.computeIfAbsent(
                shared.application(), name -> new ApplicationFiles(view, environment, name, Map.of()));
        FileSettings settings = owner.readSettings(shared);
        if (!settings.shared()) return;
        String name = shared.application() + "/" + shared.file();
        if (!settings.schema().isEmpty())
            keys.findRefusedValue(file, shared.application(), settings.schema())
                    .ifPresent(path -> RequestWarnings.add(
                            WarningCode.UNPROTECTED,
                            "The schema of " + name + " would refuse the value of " + path + " in " + file + "."));
        keys.checkEnvironmentKeys(file, name, settings);

        KeyPatterns theirs = listPolicyKeys(shared);
        if (theirs.patterns().isEmpty()) return;
        KeyPatterns mine = listPolicyKeys(file);
        Set<String> inherited =
                owner.outline(shared).keys().stream().map(KeyPatterns::relax).collect(Collectors.toSet());
        keys.listNewKeys(file)
                .filter(key -> inherited.contains(KeyPatterns.relax(key)) && !Imports.isImport(key))
                .filter(key -> theirs.covers(key) && !mine.covers(key))
                .findFirst()
                .ifPresent(key -> RequestWarnings.add(
                        WarningCode.UNPROTECTED,
                        "A rollout policy covers " + key + " in " + name + ", but not in " + file + "."));
    }

    private KeyPatterns listPolicyKeys(Coordinate file) {
        return new KeyPatterns(
                storedPolicies
                        .computeIfAbsent(
                                file.application(), name -> policies.findAll(view, environment, Optional.of(name)))
                        .stream()
                        .filter(each -> Lookup.order(file.cluster(), "")
                                .contains(each.file().cluster()))
                        .flatMap(each ->
                                each.policy() instanceof RolloutPolicy policy ? policy.keys().stream() : Stream.empty())
                        .toList());
    }
}
