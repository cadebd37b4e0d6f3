package dev.attune.centre.transfer;

import dev.attune.access.Principal;
import dev.attune.api.transfer.ExportManifest;
import dev.attune.centre.files.FileService;
import dev.attune.centre.files.FileWalker;
import dev.attune.centre.files.SettingsJson;
import dev.attune.centre.files.SettingsService;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * An environment as a zip: {@code application/cluster/file} for every current file and, when asked for, {@value
 * #SETTINGS} with what is said about the files and the environment, and with what the zip leaves out.
 */
public final class EnvironmentExporter {
    /** The entry that holds everything but texts. */
    static final String SETTINGS = "attune.json";

    /** As many as an import takes. */
    private static final int FILES_MAX = 10_000;

    private final FileService files;
    private final SettingsService settings;

    public EnvironmentExporter(FileService files, SettingsService settings) {
        this.files = files;
        this.settings = settings;
    }

    /**
     * What to export.
     *
     * @param application only this one; empty for all
     * @param whole with {@value #SETTINGS}
     */
    public record Wish(String environment, Optional<String> application, boolean whole) {}

    /** The zip of what the caller may read. Fails with {@code TOO_LARGE}. */
    public CompletableFuture<Reply> of(Principal caller, Wish wish) {
        Map<Coordinate, Pointer> all = new LinkedHashMap<>();
        return new FileWalker(files, caller)
                .run(Optional.of(wish.environment), wish.application, each -> {
                    all.put(each.file(), each.pointer());
                    return CompletableFuture.completedFuture(all.size() <= FILES_MAX);
                })
                .thenCompose(whole -> {
                    if (!whole)
                        throw new AttuneException(
                                ErrorCode.TOO_LARGE,
                                "files: more than " + FILES_MAX
                                        + " in one export (expected: one application at a time, by 'app')");
                    if (!wish.whole) return CompletableFuture.<Void>completedFuture(null);
                    // Once the download has begun, a failure can only close the connection.
                    return settings.requireReadableSize(
                            caller,
                            wish.environment,
                            all.keySet().stream()
                                    .map(Coordinate::application)
                                    .distinct()
                                    .toList());
                })
                .thenApply(fits -> Reply.download("application/zip", out -> write(caller, wish, all, out))
                        .header("Attune-Files", Integer.toString(all.size())));
    }

    /** On its own thread, which may wait; holds one text at a time. */
    private void write(Principal caller, Wish wish, Map<Coordinate, Pointer> all, OutputStream out) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            if (wish.whole)
                write(zip, SETTINGS, Json.write(describe(caller, wish, all)).unsafeArray());
            for (Map.Entry<Coordinate, Pointer> each : all.entrySet()) {
                Coordinate file = each.getKey();
                byte[] text = files.read(caller, file, each.getValue().stable(), ReadLevel.STALE)
                        .join()
                        .release()
                        .text()
                        .unsafeArray();
                write(zip, file.application() + "/" + file.cluster() + "/" + file.file(), text);
            }
        }
    }

    private static void write(ZipOutputStream zip, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(0);
        zip.putNextEntry(entry);
        zip.write(content);
        zip.closeEntry();
    }

    private ExportManifest describe(Principal caller, Wish wish, Map<Coordinate, Pointer> all) {
        // One application is a part of an environment, whose rules do not come with it.
        var rules = wish.application.isEmpty()
                ? SettingsJson.toResponse(
                        settings.environment(caller, wish.environment).join())
                : null;
        List<ExportManifest.Entry> described = new ArrayList<>();
        List<ExportManifest.OmittedRule> gray = new ArrayList<>();
        Map<String, Map<String, FileSettings>> known = new TreeMap<>();
        for (Map.Entry<Coordinate, Pointer> each : all.entrySet()) {
            Coordinate file = each.getKey();
            FileSettings own = known.computeIfAbsent(
                            file.application(),
                            name -> new LinkedHashMap<>(
                                    settings.files(caller, wish.environment, name, ReadLevel.LINEARIZABLE)
                                            .join()))
                    .remove(file.file());
            if (own != null && !own.equals(FileSettings.NONE))
                described.add(new ExportManifest.Entry(file.application(), file.file(), SettingsJson.toResponse(own)));
            for (GrayRule rule : each.getValue().gray())
                gray.add(new ExportManifest.OmittedRule(file.application(), file.cluster(), file.file(), rule.name()));
        }
        return new ExportManifest(1, wish.environment, rules, described, gray);
    }
}
