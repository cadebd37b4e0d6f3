package dev.attune.services.write.gate;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the files that a file hides from clients: Apollo ignores the letter case of files and overlays, and Nacos follows the tag {@code nacos.dataId}. */
final class ShadowedFiles {
    private ShadowedFiles() {}

    /** Returns the files that such clients may get under a file's name while that file does not exist. */
    static List<Coordinate> find(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        StoreView view = snapshot.view();
        KeyRange longerNames = KeyRange.prefix(FileSettings.key(file.environment(), file.application(), file.file()));
        Set<String> aliased = listAliased(view.range(longerNames), file.file());
        List<KeyValue> pointers = view.range(FileKeys.pointers(file.environment(), file.application()));
        return pointers.stream()
                .filter(each -> !Pointer.decode(each).isDeleted())
                .map(each -> FileKeys.parse(each.key()).file())
                .filter(each -> hides(file, each, aliased))
                .toList();
    }

    private static boolean hides(Coordinate file, Coordinate other, Set<String> aliased) {
        if (other.file().equals(file.file()))
            return !other.equals(file) && other.cluster().equalsIgnoreCase(file.cluster());
        return aliased.contains(other.file()) || other.file().equalsIgnoreCase(file.file());
    }

    private static Set<String> listAliased(List<KeyValue> settings, String alias) {
        return settings.stream()
                .filter(each -> FileSettings.decode(each.value()).alias().equals(alias))
                .map(each -> FileSettings.file(each.key()).file())
                .collect(Collectors.toSet());
    }
}
