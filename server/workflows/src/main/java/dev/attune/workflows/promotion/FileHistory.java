package dev.attune.workflows.promotion;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Lists;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.layers.KeySet;
import dev.attune.config.promotion.ChangeFinder;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Promotion;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the declared values of the releases that were current in a file, newest first. Secrets are masked. Not thread-safe; blocks. */
final class FileHistory extends AbstractIterator<ChangeFinder.State> {
    // Each release that is parsed counts with at least 1 KiB.
    private static final long BYTES_MAX = 16 << 20;
    private static final int RELEASE_BYTES_MIN = 1 << 10;

    private final KeyspaceClient store;
    private final Coordinate file;
    private final @Nullable Predicate<String> keys;
    private final long current;
    private @Nullable StoredRelease last;
    private long bytes;

    /** @param keys selects the keys to read; null to read each content as one value */
    FileHistory(KeyspaceClient store, FilePairReader.Side side, @Nullable Predicate<String> keys) {
        this.store = store;
        this.file = side.file();
        this.current = side.release();
        this.keys = keys;
    }

    /** Returns the name of the list or flag that a key belongs to, or else the key. */
    static String toUnit(String file, String key) {
        boolean flags = file.equals(FlagFileValidator.FILE);
        if (!flags && key.indexOf('[') < 0) return key;
        KeySet set = KeySet.ofNames(List.of(key));
        return (flags ? set.toFlags() : set).names().get(0);
    }

    @Override
    protected ChangeFinder.@Nullable State computeNext() {
        if (bytes > BYTES_MAX) return endOfData();
        StoredRelease stored = last == null
                ? read(current).orElseThrow(() -> FilePlanner.notFound(file))
                : findReplaced(last).orElse(null);
        if (stored == null) return endOfData();
        // Tuning changes no declared value.
        while (stored.release().kind() == ReleaseKind.TUNING && stored.tuned() != null && bytes <= BYTES_MAX) {
            StoredRelease parent = read(stored.release().parent()).orElse(null);
            if (parent == null) break;
            stored = parent;
        }
        last = stored;
        bytes += RELEASE_BYTES_MIN;
        return new ChangeFinder.State(
                stored.release().revision(), stored.release().parent() == 0, readUnits(stored));
    }

    private Optional<StoredRelease> read(long number) {
        Optional<KeyValue> found = store.one(FileKeys.release(file, number), ReadLevel.STALE);
        bytes += found.map(each -> each.value().size()).orElse(0);
        return found.map(StoredRelease::decode);
    }

    /** After a deletion of the file or of a release, the history goes on with the next older release for all instances. */
    private Optional<StoredRelease> findReplaced(StoredRelease stored) {
        long number = stored.release().number();
        long replaced = store.one(Promotion.key(file, number), ReadLevel.STALE)
                .map(each -> Promotion.decode(each.value()).replaced())
                .orElse(stored.release().parent());
        return read(replaced).or(() -> findOlder(replaced == 0 ? number : replaced));
    }

    private Optional<StoredRelease> findOlder(long number) {
        if (number == 1) return Optional.empty();
        Operation.Range older =
                Operation.Range.of(FileKeys.releases(file, 1, number)).withView(Operation.View.KEYS_ONLY);
        return Lists.reverse(store.found(older, ReadLevel.STALE).keyValues()).stream()
                .flatMap(each -> read(FileKeys.parse(each.key()).release()).stream())
                .filter(each -> !each.gray()
                        || store.one(Promotion.key(file, each.release().number()), ReadLevel.STALE)
                                .isPresent())
                .findFirst();
    }

    private Map<String, Map<String, String>> readUnits(StoredRelease stored) {
        Format format = stored.formatOf(file.file());
        Bytes content = stored.release().text();
        Predicate<String> selected = keys;
        if (selected == null) {
            // The same secret is encrypted differently in each environment.
            Bytes masked = SecretSyntax.mayHaveEncrypted(content)
                    ? Bytes.utf8(Secrets.mask(TextFile.shown(content)))
                    : content;
            return Map.of(KeyPatterns.WHOLE_FILE, Map.of("", Digests.sha256(masked)));
        }
        Map<String, Map<String, String>> units = new TreeMap<>();
        for (Part part : Document.storedOrBinary(file.file(), format, content, NodeLimits.parsing())
                .documents())
            part.keys().forEach((key, value) -> {
                if (!selected.test(key)) return;
                String unit = toUnit(file.file(), key);
                units.computeIfAbsent(qualify(part.scope(), unit), absent -> new TreeMap<>())
                        .put(
                                key.substring(unit.length()),
                                Secrets.mask(part.scope().isEmpty() ? stored.findDeclared(key, value) : value));
            });
        return units;
    }

    /** Returns {@code KEY} or {@code PROFILE:KEY}. */
    static String qualify(String profile, String key) {
        return profile.isEmpty() ? key : profile + ":" + key;
    }
}
