package dev.attune.cli.migration;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.transfer.ExportManifest;
import dev.attune.api.warnings.WarningCode;
import dev.attune.model.config.Coordinate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads an Attune export, whose paths are {@code application/cluster/file}, optionally inside further folders. */
final class AttuneExport implements SourceSystem.Reader {
    /** The file with everything except the file contents. Exports of early versions do not have it. */
    static final String SETTINGS = "attune.json";

    private static final String HIDDEN = "in a folder whose name starts with a dot";

    @Override
    public ImportedEnvironment read(ImportOptions options, SourceFiles source) {
        source.files().keySet().forEach(path -> requireAttuneFormat(source, path));
        var builder = new EnvironmentBuilder(options, source);
        String settingsPath = findSettings(source);
        FolderManifest manifest = settingsPath == null
                ? FolderManifest.EMPTY
                : readManifest(settingsPath, source.text(settingsPath), builder);
        var layout = new FolderLayout(
                source.files().keySet(),
                settingsPath == null ? null : settingsPath.substring(0, settingsPath.length() - SETTINGS.length()));
        Map<String, Boolean> hasDefault = new TreeMap<>();
        source.files().forEach((path, content) -> {
            if (path.equals(settingsPath)) return;
            List<String> parts = layout.split(path);
            if (parts.size() < 3) {
                builder.skip(path, "not at APPLICATION/OVERLAY/FILE");
            } else if (FolderLayout.isInHiddenFolder(
                    path.substring(0, path.length() - parts.get(2).length()))) {
                builder.skip(path, HIDDEN);
            } else {
                hasDefault.merge(parts.get(0), parts.get(1).equals(Coordinate.DEFAULT_CLUSTER), Boolean::logicalOr);
                builder.put(
                        path,
                        new EnvironmentBuilder.Place(
                                builder.named(parts.get(0)), builder.named(parts.get(1)), builder.named(parts.get(2))),
                        content);
            }
        });
        hasDefault.values().removeIf(has -> has);
        if (!hasDefault.isEmpty())
            builder.note("These folders are read as applications, although they have no folder named default: "
                    + String.join(", ", hasDefault.keySet())
                    + ". Leave out other files with --exclude, or choose a subfolder (for git: --path).");
        return finish(
                builder,
                manifest,
                null,
                manifest.form() != null && source.name().endsWith(".zip"));
    }

    /** Returns the path of the settings file; null if there is none. */
    static @Nullable String findSettings(SourceFiles source) {
        return source.files().keySet().stream()
                .filter(path -> path.equals(SETTINGS)
                        || path.substring(path.indexOf('/') + 1).equals(SETTINGS))
                .min(Comparator.comparingInt(String::length))
                .orElse(null);
    }

    /** Returns whether the server wrote these files: the settings name an environment, and all else is in the folders of applications and overlays. */
    static boolean isExport(SourceFiles source) {
        byte[] settings = source.files().get(SETTINGS);
        if (settings == null) return false;
        FolderManifest manifest = FolderManifest.parse(SETTINGS, settings);
        return manifest.form() != null
                && manifest.environment() != null
                && source.files().keySet().stream()
                        .allMatch(path ->
                                path.equals(SETTINGS) || path.startsWith(".") || path.split("/", -1).length >= 3);
    }

    static ImportedEnvironment readApplication(ImportOptions options, SourceFiles source, String application) {
        var builder = new EnvironmentBuilder(options, source);
        byte[] settings = source.files().remove(SETTINGS);
        if (source.files().keySet().stream().anyMatch(path -> path.startsWith(Coordinate.DEFAULT_CLUSTER + "/"))
                && source.files().keySet().stream().allMatch(path -> path.contains("/")))
            throw new IllegalArgumentException(
                    "the folder has the overlay default (expected: that subfolder as the source, or a whole environment as the target)");
        FolderManifest manifest = settings == null ? FolderManifest.EMPTY : readManifest(SETTINGS, settings, builder);
        source.files().forEach((path, content) -> {
            if (FolderLayout.isInHiddenFolder(path)) builder.skip(path, HIDDEN);
            else if (path.startsWith(".git")) builder.skip(path, "belongs to git");
            else
                builder.put(
                        path,
                        new EnvironmentBuilder.Place(application, Coordinate.DEFAULT_CLUSTER, builder.named(path)),
                        content);
        });
        return finish(builder, manifest, application, false);
    }

    private static FolderManifest readManifest(String path, byte[] content, EnvironmentBuilder builder) {
        FolderManifest manifest = FolderManifest.parse(path, content);
        if (FolderManifest.isBlank(content))
            builder.note(path + " is empty, so it changes no settings. If that is intended, write {} into it.");
        return manifest;
    }

    /** @param complete whether the server has written the settings, and has thus left out only defaults */
    private static ImportedEnvironment finish(
            EnvironmentBuilder builder, FolderManifest manifest, @Nullable String application, boolean complete) {
        for (ExportManifest.OmittedRule rule : orEmpty(manifest.grayRules()))
            builder.skip(
                    rule.application() + "/" + rule.cluster() + "/" + rule.file(),
                    "canary rule " + rule.rule() + " is not part of an export (set it again with attune canary set)");
        Map<String, DesiredSettings> settings =
                manifest.files() == null ? null : readSettings(manifest.files(), application, builder);
        if (complete && settings != null)
            settings.replaceAll((file, own) -> own.equals(DesiredSettings.UNCHANGED) ? DesiredSettings.DEFAULTS : own);
        ImportedEnvironment found = builder.build();
        return new ImportedEnvironment(
                orEmpty(manifest.environment()),
                found.files(),
                settings,
                manifest.settings(),
                found.skipped(),
                found.notes(),
                found.origins(),
                found.refused(),
                found.warnings());
    }

    /** Refuses an Apollo or Nacos export, which could otherwise be imported with meaningless names and contents. */
    private static void requireAttuneFormat(SourceFiles source, String path) {
        String[] parts = path.split("/", -1);
        String name = parts[parts.length - 1];
        if (name.split("\\+", -1).length == 3 || name.endsWith(".appnamespace.metadata")) throw other(source, "Apollo");
        if (parts.length < 3 && (name.equals(".metadata.yml") || name.equals(".meta.yml")))
            throw other(source, "Nacos");
    }

    private static IllegalArgumentException other(SourceFiles source, String system) {
        return new IllegalArgumentException(source.name() + ": this is an export of " + system + " (expected: --from "
                + system.toLowerCase(Locale.ROOT) + ")");
    }

    /** Returns the settings of every file. A file without an entry keeps its own, unless it has had one. */
    private static Map<String, DesiredSettings> readSettings(
            List<FolderManifest.Entry> entries, @Nullable String application, EnvironmentBuilder builder) {
        Map<String, DesiredSettings> settings = new HashMap<>();
        for (Coordinate each : builder.build().files().keySet())
            settings.put(ImportedEnvironment.settingsKey(each), DesiredSettings.UNCHANGED);
        Set<String> seen = new HashSet<>();
        for (FolderManifest.Entry each : entries) {
            String key = builder.named(application == null ? orEmpty(each.application()) : application) + "/"
                    + builder.named(orEmpty(each.file()));
            if (!seen.add(key))
                throw new IllegalArgumentException(SETTINGS + ": two entries for " + key + " (expected: one)");
            var own = new DesiredSettings(
                    Boolean.TRUE.equals(each.shared()),
                    orEmpty(each.owner()),
                    orEmpty(each.tags()),
                    builder.named(orEmpty(each.schema())),
                    each.format(),
                    each.environmentKeys());
            if (settings.replace(key, own) == null)
                builder.warn(WarningCode.SETTINGS_WITHOUT_FILE.with(
                        SETTINGS + " has settings for " + key + ", which is not among the files."));
        }
        return settings;
    }
}
