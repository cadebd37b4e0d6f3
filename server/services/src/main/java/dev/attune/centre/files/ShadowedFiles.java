package dev.attune.centre.files;

import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Finds the file that a new file replaces for clients: Apollo ignores letter case, and Nacos follows the tag {@code nacos.dataId}. */
final class ShadowedFiles {
    private ShadowedFiles() {}

    /** Completes with the file that such clients get under the name of a file that does not exist yet. */
    static CompletableFuture<Optional<Coordinate>> find(KeyspaceClient reads, FileSnapshot created) {
        Coordinate file = created.file();
        ReadLevel level = ReadLevel.atLeast(created.revision());
        KeyRange longerNames = KeyRange.prefix(FileSettings.key(file.environment(), file.application(), file.file()));
        return reads.range(longerNames, level)
                .thenApply(settings -> listAliased(settings, file.file()))
                .thenCombine(
                        reads.range(FileKeys.pointers(file.environment(), file.application()), level),
                        (aliased, pointers) -> pointers.stream()
                                .filter(each -> !Pointer.decode(each).isDeleted())
                                .map(each -> FileKeys.parse(each.key()).file())
                                .filter(each -> !each.file().equals(file.file()))
                                .filter(each -> aliased.contains(each.file())
                                        || each.file().equalsIgnoreCase(file.file()))
                                .findFirst());
    }

    private static Set<String> listAliased(List<KeyValue> settings, String alias) {
        return settings.stream()
                .filter(each -> FileSettings.decode(each.value()).alias().equals(alias))
                .map(each -> FileSettings.file(each.key()).file())
                .collect(Collectors.toSet());
    }
}
