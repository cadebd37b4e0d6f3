package dev.attune.services.files.imports;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.memory.Caches;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The files that are released together with the file that is being checked. Not thread-safe, except for {@link #NONE}. */
public final class PendingFiles {
    public static final PendingFiles NONE = new PendingFiles(Map.of());

    private final Map<Coordinate, Bytes> contents;
    // Only the files that others use stay parsed.
    private final Map<Coordinate, Supplier<Layer>> planned = new HashMap<>();
    // Created on first use, because most batches have one file.
    private @Nullable Cache<Coordinate, Layer> layers;
    private final Map<FileName, FileSettings> settings = new HashMap<>();
    private final Set<Coordinate> missed = new LinkedHashSet<>();

    /** @param contents the next content of each file; empty for a deletion */
    public PendingFiles(Map<Coordinate, Bytes> contents) {
        this.contents = contents;
    }

    public Map<Coordinate, Bytes> contents() {
        return contents;
    }

    public void addSettings(Coordinate file, FileSettings next) {
        settings.put(new FileName(file.application(), file.file()), next);
    }

    /** Returns whether a file is public after the release, given its stored settings. */
    boolean isPublic(FileName file, FileSettings stored) {
        return settings.getOrDefault(file, stored).shared();
    }

    public void addLayer(Coordinate file, Supplier<Layer> layer) {
        planned.put(file, layer);
    }

    /** Returns the keys of a planned file. Returns null for any other file, and notes it if it is pending. */
    @Nullable Layer findLayer(Coordinate file) {
        Supplier<Layer> layer = planned.get(file);
        if (layer != null) {
            if (layers == null) layers = Caches.createSoft(ReferenceResolver.FILES_MAX);
            Layer parsed = Objects.requireNonNullElseGet(layers.getIfPresent(file), layer);
            layers.put(file, parsed);
            return parsed;
        }
        if (contents.containsKey(file)) missed.add(file);
        return null;
    }

    /** Returns the pending files whose keys were needed too early since the last call. */
    public List<Coordinate> takeMissed() {
        List<Coordinate> files = List.copyOf(missed);
        missed.clear();
        return files;
    }
}
