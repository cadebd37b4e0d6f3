package dev.attune.services.write.effect;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.Part;
import dev.attune.config.layers.KeySet;
import dev.attune.config.resolve.Layer;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.files.imports.ReferenceBinder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a write does to one file, as {@link ReaderEffect} needs it. Nothing is read or parsed before a method asks for it. */
public sealed interface ChangedFile {
    FileSnapshot stored();

    default Coordinate file() {
        return stored().file();
    }

    /** Returns the file's own keys that change, in any profile. */
    KeySet findKeys();

    /** Returns what importers get afterwards; empty for a deletion. */
    Optional<Layer> toLayer(PendingFiles written);

    /** Returns whether something changes that a layer lacks, such as the documents for Spring profiles, which only clients resolve. */
    boolean changesMoreThanLayer();

    /** Returns false if no instance of an application can get the change. */
    default boolean mayReach(String application) {
        return true;
    }

    /**
     * Another content.
     *
     * @param bindsNow whether its references get their current values. Otherwise, a value with a reference counts as changed
     * @param audience the applications that its canary rule names; empty for all
     */
    record Content(FileSnapshot stored, Format format, Bytes content, boolean bindsNow, List<String> audience)
            implements ChangedFile {
        @Override
        public KeySet findKeys() {
            return parseCurrent(stored).map(now -> KeySet.between(now, parse())).orElse(KeySet.WHOLE_FILE);
        }

        @Override
        public Optional<Layer> toLayer(PendingFiles written) {
            return Optional.of(FileRequests.checked(() -> ReferenceBinder.layer(file(), parse(), bind(written))));
        }

        private ReferenceResolver.Bindings bind(PendingFiles written) {
            if (!bindsNow) return ReferenceResolver.Bindings.NONE;
            try {
                written.takeMissed();
                ReferenceResolver.Bindings current =
                        ReferenceBinder.bind(stored, parse(), written).bindings();
                return written.takeMissed().isEmpty() ? current : ReferenceResolver.Bindings.NONE;
            } catch (AttuneException unresolved) {
                if (unresolved.code().retry() == ErrorCode.Retry.SAFE) throw unresolved;
                return ReferenceResolver.Bindings.NONE;
            }
        }

        @Override
        public boolean changesMoreThanLayer() {
            return !listProfiles(parseCurrent(stored)).equals(listProfiles(Optional.of(parse())));
        }

        /** A client that reads a file of another application connects under the name of that application. */
        @Override
        public boolean mayReach(String application) {
            return audience.isEmpty() || audience.contains(application) || audience.contains(file().application());
        }

        private Document parse() {
            return stored.parse(format, content);
        }
    }

    /** Returns a change of a file's settings, which all its overlays share. */
    static ChangedFile ofSettings(FileSnapshot anyOverlay) {
        Coordinate file = anyOverlay.file();
        return new Whole(anyOverlay.readOther(
                new Coordinate(file.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, file.file())));
    }

    /** A change that concerns every reader, as the settings of a file do. */
    record Whole(FileSnapshot stored) implements ChangedFile {
        @Override
        public KeySet findKeys() {
            return KeySet.WHOLE_FILE;
        }

        @Override
        public Optional<Layer> toLayer(PendingFiles written) {
            return Optional.empty();
        }

        @Override
        public boolean changesMoreThanLayer() {
            return true;
        }
    }

    /** The deletion of the file. */
    record Deletion(FileSnapshot stored) implements ChangedFile {
        @Override
        public KeySet findKeys() {
            return KeySet.WHOLE_FILE;
        }

        @Override
        public Optional<Layer> toLayer(PendingFiles written) {
            return Optional.empty();
        }

        @Override
        public boolean changesMoreThanLayer() {
            return !listProfiles(parseCurrent(stored)).isEmpty();
        }
    }

    /** Any other value of one key, as a tuning policy may choose it. */
    record Key(FileSnapshot stored, String key) implements ChangedFile {
        @Override
        public KeySet findKeys() {
            return KeySet.ofNames(List.of(key)).toFlags();
        }

        @Override
        public Optional<Layer> toLayer(PendingFiles written) {
            return stored.findRelease(stored.current()).map(release -> {
                Layer now = ReferenceBinder.layer(file(), release);
                Map<String, String> keys = new LinkedHashMap<>(now.keys());
                keys.merge(key, "another", String::concat);
                return new Layer(file(), 0, keys, now.imports());
            });
        }

        @Override
        public boolean changesMoreThanLayer() {
            return false;
        }
    }

    private static Optional<Document> parseCurrent(FileSnapshot stored) {
        return stored.findRelease(stored.current()).map(stored::parse);
    }

    private static List<Map.Entry<String, Map<String, String>>> listProfiles(Optional<Document> content) {
        return content.map(Document::documents).orElse(List.<Part>of()).stream()
                .filter(each -> !each.isForAll())
                .map(each -> Map.entry(each.scope(), each.keys()))
                .toList();
    }
}
