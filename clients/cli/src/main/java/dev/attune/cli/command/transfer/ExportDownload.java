package dev.attune.cli.command.transfer;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.settings.EnvironmentSettingsRequest;
import dev.attune.api.transfer.ExportManifest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SkippedFile;
import dev.attune.cli.output.CliJson;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Reads the export of an environment into memory. */
final class ExportDownload {
    private ExportDownload() {}

    /** @param application empty for all */
    static ImportedEnvironment read(ApiClient client, String environment, String application) throws IOException {
        Map<Coordinate, byte[]> files = new LinkedHashMap<>();
        ExportManifest manifest = null;
        ApiPath path = ApiPath.environment(environment)
                .resolve("export")
                .query("settings", true)
                .queryUnlessEmpty("app", application);
        HttpResponse<InputStream> response = client.send(ApiRequest.getBytes(path).stream());
        try (ZipInputStream zip = new ZipInputStream(response.body())) {
            for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
                String[] parts = each.getName().split("/", 3);
                if (parts.length < 3) manifest = CliJson.read(CliJson.parse(zip.readAllBytes()), ExportManifest.class);
                else files.put(new Coordinate(environment, parts[0], parts[1], parts[2]), zip.readAllBytes());
            }
        }
        if (manifest == null
                || files.size()
                        != response.headers().firstValueAsLong("Attune-Files").orElse(files.size()))
            throw new IOException("the export of " + environment + " is incomplete");
        Map<String, DesiredSettings> settings = new HashMap<>();
        manifest.files()
                .forEach(each -> settings.put(
                        each.application() + "/" + each.file(),
                        CliJson.read(CliJson.tree(each.settings()), DesiredSettings.class)));
        List<SkippedFile> rules = manifest.grayRules().stream()
                .map(each -> new SkippedFile(
                        each.application() + "/" + each.cluster() + "/" + each.file(),
                        "has the canary rule " + each.rule()))
                .toList();
        return new ImportedEnvironment(
                environment,
                files,
                settings,
                manifest.settings() == null
                        ? null
                        : CliJson.read(CliJson.tree(manifest.settings()), EnvironmentSettingsRequest.class),
                rules,
                List.of(),
                Map.of(),
                List.of(),
                List.of());
    }
}
