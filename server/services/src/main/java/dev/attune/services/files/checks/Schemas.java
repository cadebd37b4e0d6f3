package dev.attune.services.files.checks;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProfileRules;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.Caches;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.PendingFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates contents against the schema in their file's settings, and caches compiled schemas. Thread-safe. */
public final class Schemas {
    private static final int CACHED_MAX = 64;

    private final Cache<String, FileSchema> compiled = Caches.createSoft(CACHED_MAX);

    /**
     * Returns the conditions under which the schema is unchanged. Fails with {@code INVALID_ARGUMENT} if the content
     * violates the schema, or is itself an invalid schema.
     */
    List<Compare> check(FileSnapshot snapshot, Document text, PendingFiles pending) {
        Coordinate file = snapshot.file();
        FileSettings settings = snapshot.settings();
        if (file.file().endsWith(FileSchema.SUFFIX))
            for (String each : FileSchema.of(text).describeMisspelledKeywords())
                RequestWarnings.add(WarningCode.MATCHES_NOTHING, "In the schema " + file + ", " + each);
        if (settings.schema().isEmpty()) return List.of();
        List<Compare> conditions = new ArrayList<>();
        for (String overlay : Lookup.order(file.cluster(), "")) {
            Coordinate schema = new Coordinate(file.environment(), file.application(), overlay, settings.schema());
            Optional<Pointer> pointer =
                    snapshot.view().get(FileKeys.pointer(schema)).map(Pointer::decode);
            conditions.add(Compare.modRevisionIs(
                    FileKeys.pointer(schema), pointer.map(Pointer::revision).orElse(0L)));
            Bytes next = pending.contents().getOrDefault(schema, Bytes.EMPTY);
            if (next.isEmpty() && pointer.map(Pointer::isDeleted).orElse(true)) continue;
            FileSchema found =
                    next.isEmpty() ? schema(snapshot.view(), schema, pointer.orElseThrow()) : compile(schema, next);
            boolean overrides = hasBase(snapshot, pending);
            found.check(text, overrides);
            found.checkOtherSpellings(text, overrides);
            if (text.keys() == null)
                RequestWarnings.add(
                        WarningCode.NOT_CHECKED,
                        "The schema of " + file
                                + " was not checked, because the file has no keys. Declare its format with --format.");
            return conditions;
        }
        throw new InvalidDocumentException(
                0,
                0,
                "schema: there is no file " + settings.schema()
                        + " (expected: release it first, or remove it from the file's settings)");
    }

    /** {@link ImportSchemaChecker} checks the file of a profile together with its base file. */
    private static boolean hasBase(FileSnapshot snapshot, PendingFiles pending) {
        Coordinate file = snapshot.file();
        if (file.file().indexOf('-') < 0) return false;
        Stream<Coordinate> stored = new ImportGraph(snapshot.view(), file.environment())
                .files(file.application()).entrySet().stream()
                        .filter(each -> !each.getValue().isDeleted())
                        .map(Map.Entry::getKey);
        List<String> names = Stream.concat(stored, pending.contents().keySet().stream())
                .filter(each -> each.application().equals(file.application())
                        && Lookup.order(file.cluster(), "").contains(each.cluster()))
                .map(Coordinate::file)
                .toList();
        return !ProfileRules.listBases(names, file.file()).isEmpty();
    }

    FileSchema schema(StoreView view, Coordinate file, Pointer pointer) {
        FileSchema known = compiled.getIfPresent(pointer.sha256());
        if (known != null) return known;
        Optional<KeyValue> found = view.get(FileKeys.release(file, pointer.stable()));
        return compile(file, StoredRelease.decode(found.orElseThrow()).release().text());
    }

    /** Fails with {@code INVALID_ARGUMENT} if the text is no valid schema, as a stored one can be after an upgrade. */
    public FileSchema compile(Coordinate file, Bytes text) {
        String sha256 = Digests.sha256(text);
        FileSchema known = compiled.getIfPresent(sha256);
        if (known != null) return known;
        try {
            FileSchema schema =
                    FileSchema.of(Document.read(file.file(), Format.of(file.file()), text, NodeLimits.parsing()));
            compiled.put(sha256, schema);
            return schema;
        } catch (InvalidDocumentException e) {
            throw e.and("correct the schema " + file.file());
        }
    }
}
