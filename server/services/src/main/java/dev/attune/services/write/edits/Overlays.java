package dev.attune.services.write.edits;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the overlays of default files in one view, and adapts key edits to them. Not thread-safe; blocks. */
public final class Overlays {
    private static final Bytes DEFAULT_FOLDER = Bytes.utf8(Coordinate.DEFAULT_CLUSTER + "/");

    private final Map<String, List<String>> namesByApplication = new HashMap<>();

    /** Returns the files that replace a default file for some instances; none for a file in an overlay. */
    public List<FileSnapshot> find(FileSnapshot snapshot) {
        return snapshot.file().cluster().equals(Coordinate.DEFAULT_CLUSTER) ? findInAll(snapshot) : List.of();
    }

    /** Returns the files of this name in all overlays except the default one. */
    public List<FileSnapshot> findInAll(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        List<String> names =
                namesByApplication.computeIfAbsent(file.application(), any -> listNames(snapshot.view(), file));
        if (names.isEmpty()) return List.of();
        List<Bytes> pointers = names.stream()
                .map(name ->
                        FileKeys.pointer(new Coordinate(file.environment(), file.application(), name, file.file())))
                .toList();
        return snapshot.view().getAll(pointers).stream()
                .filter(Objects::nonNull)
                .map(each -> snapshot.readOther(FileKeys.parse(each.key()).file()))
                .filter(each -> each.current() > 0)
                .toList();
    }

    /** Returns whether there is a pointer outside the default overlay. Most applications have none. */
    private static boolean mayExist(StoreView view, KeyRange pointers) {
        KeyRange defaults = KeyRange.prefix(pointers.start().concat(DEFAULT_FOLDER));
        return view.firstKey(new KeyRange(pointers.start(), defaults.start())).isPresent()
                || view.firstKey(new KeyRange(defaults.end(), pointers.end())).isPresent();
    }

    /** Skips the rest of an overlay after each read, because an application can have thousands of files. */
    private static List<String> listNames(StoreView view, Coordinate file) {
        KeyRange all = FileKeys.pointers(file.environment(), file.application());
        if (!mayExist(view, all)) return List.of();
        Set<String> names = new LinkedHashSet<>();
        List<Bytes> keys = view.firstKeys(all, 1);
        while (!keys.isEmpty()) {
            List<String> found = keys.stream()
                    .map(each -> FileKeys.parse(each).file().cluster())
                    .toList();
            names.addAll(found);
            Bytes after = KeyRange.prefix(all.start().concat(Bytes.utf8(found.get(found.size() - 1) + "/")))
                    .end();
            keys = view.firstKeys(new KeyRange(after, all.end()), names.size());
        }
        names.remove(Coordinate.DEFAULT_CLUSTER);
        return List.copyOf(names);
    }

    /** Returns an edit of a default file, followed by the same edit of each of its overlays. */
    public List<FileEdit> expand(FileSnapshot snapshot, FileEdit.EditKeys edit) {
        if (!edit.file().cluster().equals(Coordinate.DEFAULT_CLUSTER))
            throw FileRequests.invalid(
                    edit.file() + " is in an overlay (expected: the default file, to write all overlays)");

        List<FileEdit> edits = new ArrayList<>(List.of(edit));
        for (FileSnapshot each : find(snapshot)) {
            List<KeyEdit> needed = selectNeeded(parseCurrent(each), edit.keys());
            if (!needed.isEmpty()) edits.add(new FileEdit.EditKeys(each.file(), ReleaseMetadata.ANY_BASE, needed));
        }
        return edits;
    }

    /** Returns the content of an overlay after edits of its default file; null if they do not fit its structure. */
    public static @Nullable Bytes copyEdits(List<KeyEdit> keys, Document overlay) {
        if (!KeyEdits.isAffordable(keys.size(), overlay.bytes().size())) return null;
        try {
            Document edited = overlay;
            for (KeyEdit each : selectNeeded(overlay, keys)) edited = SecretMarks.applyKeepingSecret(edited, each);
            return edited.bytes();
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return null;
        }
    }

    /** Leaves out the removals of keys that an overlay does not have. */
    private static List<KeyEdit> selectNeeded(Document overlay, List<KeyEdit> keys) {
        return keys.stream()
                .filter(each -> each.value() != null || isPresent(overlay, each))
                .toList();
    }

    private static boolean isPresent(Document overlay, KeyEdit removal) {
        try {
            KeyEdits.apply(overlay, removal);
            return true;
        } catch (AttuneException e) {
            // The plan reports any other failure, with the name of the file.
            return e.code() != ErrorCode.NOT_FOUND;
        }
    }

    public static Document parseCurrent(FileSnapshot snapshot) {
        return parse(snapshot, snapshot.present().stable());
    }

    public static Document parse(FileSnapshot snapshot, long release) {
        return snapshot.readRelease(release).parse(snapshot.file().file(), NodeLimits.parsing());
    }
}
