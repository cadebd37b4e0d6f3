package dev.attune.services.instances.subscribe;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.services.files.secrets.SecretAccess;
import dev.attune.services.instances.subscribe.cache.Loaded;
import dev.attune.services.instances.subscribe.cache.ParsedRelease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The pointers and releases that a write would store. Instances vote on it before anything is written, so it exists only in memory.
 * Thread-safe.
 */
public final class ProposedWrite {
    private final List<KeyValue> writes;
    private final Map<Coordinate, Pointer> pointers = new LinkedHashMap<>();
    private final Map<Coordinate, Pointer> canaries = new HashMap<>();
    private final Map<ApplicationState.Held, StoredRelease> releases = new HashMap<>();
    private final Map<ApplicationState.Held, Bytes> encoded = new HashMap<>();
    private final Map<ApplicationState.Held, Loaded> parsed = new ConcurrentHashMap<>();

    private ProposedWrite(List<KeyValue> writes) {
        this.writes = writes;
        for (KeyValue each : writes) {
            FileKeys.Address address = FileKeys.parse(each.key());
            if (address.isPointer()) {
                pointers.put(address.file(), Pointer.decode(each));
            } else {
                ApplicationState.Held release = new ApplicationState.Held(address.file(), address.release());
                releases.put(release, StoredRelease.decode(each));
                encoded.put(release, each.value());
            }
        }
        pointers.forEach((file, pointer) -> {
            if (!pointer.gray().isEmpty()) canaries.put(file, pointer);
        });
    }

    /** Returns the proposal in the operations of a transaction that was planned at this revision. */
    public static ProposedWrite of(List<Operation> operations, long revision) {
        List<KeyValue> writes = new ArrayList<>();
        for (Operation each : operations)
            if (each instanceof Operation.Put put && FileKeys.all().contains(put.key()))
                writes.add(toKeyValue(put.key(), put.value(), revision));
        return new ProposedWrite(writes);
    }

    /** Reads what {@link #write} wrote. */
    public static ProposedWrite read(Decoder in, long revision) {
        List<KeyValue> writes = new ArrayList<>();
        for (int left = in.count(2); left > 0; left--) writes.add(toKeyValue(in.bytes(), in.bytes(), revision));
        return new ProposedWrite(writes);
    }

    private static KeyValue toKeyValue(Bytes key, Bytes value, long revision) {
        return new KeyValue(key, value, revision, revision, 1, 0);
    }

    public void write(Encoder out) {
        out.varint(writes.size());
        writes.forEach(each -> out.bytes(each.key()).bytes(each.value()));
    }

    /** Returns the size of the keys and values. */
    public long measure() {
        long bytes = 0;
        for (KeyValue each : writes) bytes += each.key().size() + each.value().size();
        return bytes;
    }

    /** Frees the parsed releases. */
    public void evict() {
        parsed.values().forEach(Loaded::evict);
    }

    public List<Coordinate> listFiles() {
        return List.copyOf(pointers.keySet());
    }

    /** Returns the pointer that the write stores for one of its files. */
    public Pointer readPointer(Coordinate file) {
        return Objects.requireNonNull(pointers.get(file));
    }

    /** Returns the release that the write creates and makes current. */
    public Optional<StoredRelease> findNextRelease(Coordinate file) {
        return Optional.ofNullable(pointers.get(file))
                .map(pointer -> releases.get(new ApplicationState.Held(file, pointer.stable())));
    }

    /** Returns the canary releases of the written files that an instance would get. */
    CanarySelection selectCanaries(InstanceSpec instance) {
        return CanarySelection.of(canaries, instance);
    }

    /** Lets a voter read the new secrets that it may read after the commit. */
    void addReleasesTo(SecretAccess access) {
        releases.forEach((key, stored) -> access.addRelease(
                key.file(), stored.formatOf(key.file().file()), stored.release().text()));
    }

    Map<Coordinate, Pointer> pointers() {
        return pointers;
    }

    /** Returns what the vote has parsed of a stored release; empty if another write has stored it. */
    Optional<ParsedRelease> findParsed(Coordinate file, long number, KeyValue stored) {
        ApplicationState.Held release = new ApplicationState.Held(file, number);
        return Optional.ofNullable(parsed.get(release))
                .filter(_ -> Objects.equals(stored.value(), encoded.get(release)))
                .map(Loaded::findParsed);
    }

    /** Returns a release of a file; null unless the write creates it. */
    @Nullable Loaded load(Coordinate file, long number, ApplicationReader reader) {
        ApplicationState.Held release = new ApplicationState.Held(file, number);
        StoredRelease stored = releases.get(release);
        Pointer pointer = pointers.get(file);
        if (stored == null || pointer == null) return null;
        return parsed.computeIfAbsent(
                release, same -> reader.parse(file, pointer, stored, () -> ParsedRelease.of(file, pointer, stored)));
    }
}
