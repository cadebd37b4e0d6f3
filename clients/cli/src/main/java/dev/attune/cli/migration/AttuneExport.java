package dev.attune.cli.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.cli.output.CliJson;
import dev.attune.model.config.Coordinate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Our own export: {@code application/cluster/file}, which may lie in further folders. */
final class AttuneExport implements SourceSystem.Reader {
    /** The entry with everything but texts; exports of early versions have none. */
    static final String SETTINGS = "attune.json";

    private static final String HIDDEN = "in a folder whose name starts with a dot";

    @Override
    public ImportedEnvironment read(ImportOptions options, SourceFiles source) {
        source.files().keySet().forEach(path -> requireOurs(source, path));
        var builder = new EnvironmentBuilder(options, source);
        String settingsPath = source.files().keySet().stream()
                .filter(path -> path.equals(SETTINGS)
                        || path.substring(path.indexOf('/') + 1).equals(SETTINGS))
                .min(Comparator.comparingInt(String::length))
                .orElse(null);
        JsonNode said = settingsPath == null ? CliJson.object() : settings(settingsPath, source.text(settingsPath));
        var layout = new FolderLayout(
                source.files().keySet(),
                settingsPath == null ? null : settingsPath.substring(0, settingsPath.length() - SETTINGS.length()));
        Map<String, Boolean> hasDefault = new TreeMap<>();
        source.files().forEach((path, content) -> {
            if (path.equals(settingsPath)) return;
            List<String> parts = layout.split(path);
            if (parts.size() < 3) {
                builder.skip(path, "not at APPLICATION/CLUSTER/FILE");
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
        return finish(builder, said);
    }

    static ImportedEnvironment readApplication(ImportOptions options, SourceFiles source, String application) {
        var builder = new EnvironmentBuilder(options, source);
        byte[] settings = source.files().remove(SETTINGS);
        JsonNode said = settings == null ? CliJson.object() : settings(SETTINGS, settings);
        for (JsonNode each : said.path("files"))
            if (each instanceof ObjectNode file) file.put("application", application);
        source.files().forEach((path, content) -> {
            if (FolderLayout.isInHiddenFolder(path)) builder.skip(path, HIDDEN);
            else if (path.startsWith(".git")) builder.skip(path, "belongs to git");
            else
                builder.put(
                        path,
                        new EnvironmentBuilder.Place(application, Coordinate.DEFAULT_CLUSTER, builder.named(path)),
                        content);
        });
        return finish(builder, said);
    }

    private static ImportedEnvironment finish(EnvironmentBuilder builder, JsonNode said) {
        for (JsonNode rule : said.path("grayRules"))
            builder.skip(
                    rule.path("application").asText() + "/"
                            + rule.path("cluster").asText() + "/"
                            + rule.path("file").asText(),
                    "gray rule " + rule.path("rule").asText()
                            + " is not part of an export (set it again with attune gray set)");
        Map<String, ObjectNode> settings = said.has("files") ? described(builder.build(), said, builder) : null;
        ImportedEnvironment found = builder.build();
        return new ImportedEnvironment(
                said.path("environment").asText(""),
                found.files(),
                settings,
                said.path("settings") instanceof ObjectNode rules ? rules : null,
                found.skipped(),
                found.notes(),
                found.origins(),
                found.refused());
    }

    /** Refuses what another system wrote: much of it would pass for ours, with names and contents that mean nothing. */
    private static void requireOurs(SourceFiles source, String path) {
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

    private static JsonNode settings(String path, byte[] text) {
        JsonNode said;
        try {
            said = CliJson.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(path + ": " + e.getMessage(), e);
        }
        if (said.path("form").asInt(1) > 1)
            throw new IllegalArgumentException(
                    path + ": written by a newer version of Attune (expected: import it with that version)");
        return said;
    }

    /** The settings of every file; what the export does not name had none. */
    private static Map<String, ObjectNode> described(
            ImportedEnvironment found, JsonNode said, EnvironmentBuilder builder) {
        Map<String, ObjectNode> settings = new HashMap<>();
        for (Coordinate each : found.files().keySet()) settings.put(ImportedEnvironment.settingsKey(each), none());
        for (JsonNode each : said.path("files")) {
            String key = builder.named(each.path("application").asText()) + "/"
                    + builder.named(each.path("file").asText());
            ObjectNode own = settings.get(key);
            if (own == null || !(each instanceof ObjectNode given)) {
                builder.note(SETTINGS + " has settings for " + key + ", which is not among the files.");
                continue;
            }
            own.setAll(given.deepCopy().remove(List.of("application", "file")));
            own.put("schema", builder.named(each.path("schema").asText()));
        }
        return settings;
    }

    private static ObjectNode none() {
        ObjectNode none = CliJson.object().put("public", false).put("owner", "");
        none.putArray("tags");
        return none.put("schema", "");
    }
}
