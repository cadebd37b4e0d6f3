package dev.attune.workflows.bulk;

import dev.attune.access.Principal;
import dev.attune.api.transfer.ExportManifest;
import dev.attune.config.release.GrayRule;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileWalker;
import dev.attune.services.write.settings.SettingsJson;
import dev.attune.services.write.settings.SettingsService;
import java.io.IOException;
import java.io.OutputStream;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Exports an environment as a zip file, with an entry {@code application/cluster/file} for every current file. On
 * request it adds {@value #SETTINGS}, which has the settings of the files and the environment, and lists what the
 * export omits.
 */
public final class EnvironmentExporter {
    /** The name of the manifest entry. */
    static final String SETTINGS = "attune.json";

    /** The maximum number of files that an import accepts. */
    private static final int FILES_MAX = 10_000;

    // The chunks on their way to the client, and one release in its stored and its decoded form.
    private static final long BASE_BYTES = 6 << 20;
    // The objects for one file in the list and in the zip's directory, without the names.
    private static final long FILE_BYTES = 512;
    private static final long RULE_BYTES = 96;

    private final FileService files;
    private final SettingsService settings;

    public EnvironmentExporter(FileService files, SettingsService settings) {
        this.files = files;
        this.settings = settings;
    }

    /**
     * What to export.
     *
     * @param application the only application to export; empty for all
     * @param whole whether to include {@value #SETTINGS}
     */
    public record Criteria(String environment, Optional<String> application, boolean whole) {}

    /** The part of a file's pointer that a download retains. */
    private record ExportedFile(Coordinate file, long release, List<String> rules) {
        long estimateBytes() {
            return FILE_BYTES
                    + 2L * file.toString().length()
                    + rules.stream()
                            .mapToLong(rule -> RULE_BYTES + rule.length())
                            .sum();
        }
    }

    /**
     * Returns the zip of what the caller may read. Fails with {@code TOO_LARGE} or {@code OVERLOADED}.
     *
     * @param memory grows to the size that the download needs
     */
    public Reply of(Principal caller, Criteria criteria, Reservation memory) {
        memory.require(BASE_BYTES);
        List<ExportedFile> all = new ArrayList<>();
        boolean whole = new FileWalker(files, caller)
                .run(Optional.of(criteria.environment), criteria.application, each -> {
                    List<String> rules = criteria.whole
                            ? each.pointer().gray().stream().map(GrayRule::name).toList()
                            : List.of();
                    ExportedFile file =
                            new ExportedFile(each.file(), each.pointer().stable(), rules);
                    all.add(file);
                    return all.size() <= FILES_MAX;
                });
        if (!whole)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "files: more than " + FILES_MAX + " in one export (expected: one application at a time, by 'app')");
        // Until here, the list was counted with the reads of the request.
        memory.require(
                BASE_BYTES + all.stream().mapToLong(ExportedFile::estimateBytes).sum());
        return Reply.download("application/zip", out -> write(caller, criteria, all, out))
                .header("Attune-Files", Integer.toString(all.size()));
    }

    /** Runs on the download's thread, which may block. Holds the content or the settings of one file at a time. */
    private void write(Principal caller, Criteria criteria, List<ExportedFile> all, OutputStream out)
            throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            if (criteria.whole) {
                startEntry(zip, SETTINGS);
                Json.write(describe(caller, criteria, all), zip);
            }
            for (ExportedFile each : all) {
                Coordinate file = each.file;
                byte[] text = files.read(caller, file, each.release, ReadLevel.STALE)
                        .release()
                        .text()
                        .unsafeArray();
                startEntry(zip, file.application() + "/" + file.cluster() + "/" + file.file());
                zip.write(text);
            }
        }
    }

    private static void startEntry(ZipOutputStream zip, String name) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(0);
        zip.putNextEntry(entry);
    }

    /** Returns a manifest that reads the settings of each file while it is being written. */
    private ExportManifest describe(Principal caller, Criteria criteria, List<ExportedFile> all) {
        // The export of one application omits the environment's settings.
        var rules = criteria.application.isEmpty()
                ? SettingsJson.toResponse(settings.environment(caller, criteria.environment))
                : null;
        // The overlays of a file share its settings.
        List<Coordinate> withSettings = all.stream()
                .map(each -> new Coordinate(
                        criteria.environment, each.file.application(), Coordinate.DEFAULT_CLUSTER, each.file.file()))
                .distinct()
                .filter(file -> !readSettings(caller, file).equals(FileSettings.NONE))
                .toList();
        List<ExportManifest.Entry> described = new AbstractList<>() {
            @Override
            public ExportManifest.Entry get(int index) {
                Coordinate file = withSettings.get(index);
                return new ExportManifest.Entry(
                        file.application(), file.file(), SettingsJson.toResponse(readSettings(caller, file)));
            }

            @Override
            public int size() {
                return withSettings.size();
            }
        };
        List<ExportManifest.OmittedRule> gray = new ArrayList<>();
        for (ExportedFile each : all)
            for (String rule : each.rules)
                gray.add(new ExportManifest.OmittedRule(
                        each.file.application(), each.file.cluster(), each.file.file(), rule));
        return new ExportManifest(1, criteria.environment, rules, described, gray);
    }

    /** Reads this node's state, which is at least as recent as the linearizable list of files. */
    private FileSettings readSettings(Principal caller, Coordinate file) {
        return settings.file(caller, file.environment(), file.application(), file.file(), ReadLevel.STALE);
    }
}
