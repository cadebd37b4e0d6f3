package dev.attune.services.write.settings;

import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds a public file by its name alone. That reads the settings of a whole environment, so the result is cached for a
 * fleet that reads at one revision. Checks no permissions. Thread-safe.
 */
final class PublicFiles {
    private static final int CACHED_MAX = 1_024;

    private final KeyspaceClient reads;
    private final Map<Name, Found> cache = new ConcurrentHashMap<>();

    private record Name(String environment, String file) {}

    private record Found(long revision, PublicFileLookup lookup) {}

    PublicFiles(KeyspaceClient reads) {
        this.reads = reads;
    }

    PublicFileLookup named(String environment, String file, ReadLevel level) {
        Name name = new Name(environment, file);
        Found known = cache.get(name);
        if (known != null && level.equals(ReadLevel.atLeast(known.revision()))) return known.lookup();
        KeyspaceClient.Found all = reads.found(Operation.Range.of(FileSettings.all(environment)), level);
        PublicFileLookup found = lookUp(all.keyValues(), file);
        if (cache.size() >= CACHED_MAX) cache.clear();
        cache.put(name, new Found(all.revision(), found));
        return found;
    }

    /** Returns whether another public file has the name of this file, which is given with the default overlay. */
    boolean isNameTaken(Coordinate file) {
        List<KeyValue> all = reads.range(FileSettings.all(file.environment()), ReadLevel.LINEARIZABLE);
        List<KeyValue> others = all.stream()
                .filter(each -> !FileSettings.file(each.key()).equals(file))
                .toList();
        return lookUp(others, file.file()).file().isPresent();
    }

    private static PublicFileLookup lookUp(List<KeyValue> settings, String file) {
        List<KeyValue> named = settings.stream()
                .filter(each -> FileSettings.file(each.key()).file().equalsIgnoreCase(file))
                .toList();
        Optional<Coordinate> oldest = named.stream()
                .filter(each -> FileSettings.decode(each.value()).shared())
                .min(Comparator.comparingLong(KeyValue::createRevision))
                .map(each -> FileSettings.file(each.key()));
        return new PublicFileLookup(
                oldest, named.stream().mapToLong(KeyValue::modRevision).max().orElse(0));
    }
}
