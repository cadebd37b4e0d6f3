package dev.attune.services.files.retention;

import dev.attune.access.FilePermissions;
import dev.attune.api.ApiValues;
import dev.attune.api.files.ExposedReleases;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.SecretComparison;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the releases of a file that have a plaintext value for a key that is now a secret. Thread-safe; blocks. */
final class ExposureScanner {

    private final KeyspaceClient reads;

    ExposureScanner(KeyspaceClient reads) {
        this.reads = reads;
    }

    /** See {@link ReleaseRetention#findExposed}. */
    ExposedReleases scan(Coordinate file, String key, @Nullable FilePermissions searcher) {
        Pointer pointer = readPointer(file);
        Document current = readLast(file, pointer).orElse(null);
        if (current == null || (key.isEmpty() && searcher == null && !SecretSyntax.mayHaveEncrypted(current.bytes())))
            return new ExposedReleases(List.of(), List.of(), List.of(), null, null);

        Set<String> placeholders = key.isEmpty() && searcher != null ? listPlaceholders(current) : Set.of();
        CopyFinder copies = new CopyFinder(reads, file);
        Set<String> keys = new TreeSet<>();
        List<Long> releases = new ArrayList<>();
        reads.each(FileKeys.releases(file, 1, pointer.latest() + 1), Integer.MAX_VALUE, ReadLevel.STALE, each -> {
            StoredRelease other = StoredRelease.decode(each);
            Document content = parse(file, other);
            List<String> shown = findShown(current, content, key);
            if (shown.isEmpty()) {
                for (String replaced : listPlaintext(content, placeholders))
                    RequestWarnings.add(
                            WarningCode.NOT_CHECKED,
                            "Earlier releases have a value in place of the placeholder of " + replaced
                                    + ". If it is a secret, purge them with --key.");
                return;
            }
            keys.addAll(shown);
            releases.add(other.release().number());
            if (searcher != null) copies.add(other, content, shown);
        });
        if (!key.isEmpty() && !Collections.disjoint(releases, pointer.served()))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Instances get " + key + " in plaintext (expected: replace, remove or encrypt its value first)");
        Set<String> open = new LinkedHashSet<>();
        Set<String> rejected = new LinkedHashSet<>();
        ChangeText.forEachUnreleased(reads, file.environment(), file::equals, text -> {
            if (!text.open() && searcher == null) return;
            List<String> shown = findShown(current, parseLike(current, text.content()), key);
            keys.addAll(shown);
            if (!shown.isEmpty()) (text.open() ? open : rejected).add(text.change());
        });
        return new ExposedReleases(
                List.copyOf(keys),
                releases,
                List.copyOf(open),
                searcher == null ? null : ApiValues.emptyToNull(copies.find(searcher)),
                ApiValues.emptyToNull(List.copyOf(rejected)));
    }

    /** Returns the contents of rejected changes that {@link #scan} reports. */
    List<ChangeText> findRejected(Coordinate file, String key) {
        List<ChangeText> found = new ArrayList<>();
        readLast(file, readPointer(file))
                .ifPresent(current -> ChangeText.forEachUnreleased(reads, file.environment(), file::equals, text -> {
                    if (!text.open()
                            && !findShown(current, parseLike(current, text.content()), key)
                                    .isEmpty()) found.add(text);
                }));
        return found;
    }

    private Pointer readPointer(Coordinate file) {
        return reads.one(FileKeys.pointer(file), ReadLevel.LINEARIZABLE)
                .map(Pointer::decode)
                .orElseThrow(() -> FilePlanner.notFound(file));
    }

    private static List<String> findShown(Document current, Document other, String key) {
        return key.isEmpty() ? new SecretComparison(current, other).findPlaintext() : listPlaintext(other, Set.of(key));
    }

    /** Returns the current content, or the newest retained one of a deleted file. */
    private Optional<Document> readLast(Coordinate file, Pointer pointer) {
        KeyRange candidates = pointer.isDeleted()
                ? FileKeys.releases(file, 1, pointer.latest() + 1)
                : KeyRange.key(FileKeys.release(file, pointer.stable()));
        return reads
                .found(Operation.Range.of(candidates).withView(Operation.View.KEYS_ONLY), ReadLevel.STALE)
                .keyValues()
                .stream()
                .reduce((earlier, later) -> later)
                .flatMap(last -> reads.one(last.key(), ReadLevel.STALE))
                .map(each -> parse(file, StoredRelease.decode(each)));
    }

    private static Set<String> listPlaceholders(Document content) {
        return content.documents().stream()
                .flatMap(part -> part.keys().entrySet().stream())
                .filter(each -> SecretComparison.isPlaceholder(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static List<String> listPlaintext(Document content, Set<String> keys) {
        return CopyFinder.streamPlaintext(content)
                .map(Map.Entry::getKey)
                .filter(keys::contains)
                .toList();
    }

    /** Returns the current content if it has a secret. */
    Optional<Document> readIfSecret(Coordinate file, Pointer pointer) {
        if (pointer.isDeleted()) return Optional.empty();
        return reads.one(FileKeys.release(file, pointer.stable()), ReadLevel.STALE)
                .map(StoredRelease::decode)
                .filter(each -> SecretSyntax.mayHaveEncrypted(each.release().text()))
                .map(each -> parse(file, each));
    }

    /** Returns the secrets of the current content that the content of a change has in plaintext. */
    static List<String> findPlaintext(Document current, Bytes content) {
        return new SecretComparison(current, parseLike(current, content)).findPlaintext();
    }

    private static Document parseLike(Document current, Bytes content) {
        try {
            return Document.stored(current.file(), current.format(), content, NodeLimits.parsing());
        } catch (InvalidDocumentException e) {
            return parseAsText(current.file(), content);
        }
    }

    private static Document parseAsText(String file, Bytes content) {
        return Document.stored(file, Format.TEXT, Bytes.utf8(TextFile.shown(content)), NodeLimits.parsing());
    }

    /** A release that was stored under earlier rules is compared as text. */
    private static Document parse(Coordinate file, StoredRelease stored) {
        try {
            return stored.parse(file.file(), NodeLimits.parsing());
        } catch (InvalidDocumentException e) {
            return parseAsText(file.file(), stored.release().text());
        }
    }
}
