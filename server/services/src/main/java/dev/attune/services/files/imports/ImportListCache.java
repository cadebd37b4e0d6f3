package dev.attune.services.files.imports;

import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.text.TextFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The imports in the last content of each file that was looked at, because finding them parses the file. Not thread-safe. */
public final class ImportListCache {
    private final Map<Coordinate, Entry> entries = new HashMap<>();

    private record Entry(long release, String sha256, List<FileName> imports) {}

    List<FileName> list(Coordinate file, StoredRelease stored) {
        Release release = stored.release();
        Entry known = entries.get(file);
        if (known != null && known.release == release.number() && known.sha256.equals(release.sha256()))
            return known.imports;
        List<FileName> imports = TextFile.shown(release.text()).contains("import")
                ? ReferenceBinder.layer(file, stored).imports()
                : List.of();
        entries.put(file, new Entry(release.number(), release.sha256(), imports));
        return imports;
    }

    public void clear() {
        entries.clear();
    }
}
