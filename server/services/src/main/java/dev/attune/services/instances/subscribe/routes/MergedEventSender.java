package dev.attune.services.instances.subscribe.routes;

import dev.attune.api.events.MergedConfigEvent;
import dev.attune.config.format.Format;
import dev.attune.http.SseStream;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.config.ProfileFiles;
import dev.attune.services.instances.subscribe.SharedUpdate;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Sends each update of one subscription as an event with the merged keys of all its files. Thread-safe. */
final class MergedEventSender {
    // An entry in each of two maps; the strings are counted separately.
    private static final int KEY_BYTES = 180;

    private final SseStream stream;
    private final InstanceSpec instance;
    private final boolean namesFiles;
    private final Map<String, KeysOfFile> files = new TreeMap<>();

    private record KeysOfFile(Map<String, String> keys, boolean masked) {}

    MergedEventSender(SseStream stream, InstanceSpec instance, boolean namesFiles) {
        this.stream = stream;
        this.instance = instance;
        this.namesFiles = namesFiles;
    }

    /** Returns false if the stream has no room. The next update is then a complete one. */
    synchronized boolean send(SubscriptionMessage message) {
        if (!(message instanceof SharedUpdate shared)) return SseRoutes.send(stream, message);
        ConfigUpdate update = shared.update();
        if (update.complete()) files.clear();
        update.removed().forEach(files::remove);
        for (FileContent file : update.files()) {
            Map<String, String> keys = file.keys();
            if (keys == null || Format.isFixed(file.file())) files.remove(file.file());
            else files.put(file.file(), new KeysOfFile(keys, shared.isMasked(file)));
        }
        long bytes = files.values().stream()
                .mapToLong(file -> PackedKeys.countCharacters(file.keys) + (long) KEY_BYTES * file.keys.size())
                .sum();
        return stream.offerJson(Long.toString(update.revision()), "config", bytes, () -> merge(update.revision()));
    }

    private MergedConfigEvent merge(long revision) {
        MergedKeys merged = new MergedKeys();
        Map<String, String> keys = new LinkedHashMap<>();
        Map<String, String> masked = new LinkedHashMap<>();
        for (String name : namesFiles ? files.keySet() : ProfileFiles.selectForMerge(files.keySet(), instance)) {
            KeysOfFile file = Objects.requireNonNull(files.get(name));
            for (String key : merged.add(file.keys)) {
                String value = file.keys.getOrDefault(key, "");
                (file.masked && value.contains(MaskedSecrets.MASK) ? masked : keys).put(key, value);
            }
        }
        return new MergedConfigEvent(revision, keys, masked.isEmpty() ? null : masked);
    }
}
