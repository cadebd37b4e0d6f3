package dev.attune.services.files.secrets;

import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the files and keys in which the secrets of a read are written. It reads one release at a time. Used once; blocks. */
final class SecretOriginFinder {
    // In a text without keys, the name is all that precedes a secret on its line.
    private static final int NAME_LENGTH_MAX = 256;

    private final KeyspaceClient store;
    private final SecretRead read;
    private final Map<String, Set<String>> keysByOrigin = new TreeMap<>();
    private final Map<String, SecretRead.Unlocated> wanted = new HashMap<>();
    private final Map<String, SecretRead.Unlocated> missing = new HashMap<>();

    SecretOriginFinder(KeyspaceClient store, SecretRead read) {
        this.store = store;
        this.read = read;
        read.unlocated().forEach(each -> missing.put(each.fingerprint(), each));
    }

    /** Returns the address of a release as the target of an audit record. */
    static String toTarget(Coordinate file, long release) {
        return file + (release > 0 ? " release " + release : "");
    }

    /** Returns the keys by their target, with that of the read itself. A secret that its file has since replaced is listed under its application. */
    Map<String, Set<String>> find() {
        String environment = read.file().environment();
        keysByOrigin.put(toTarget(read.file(), read.release()), new TreeSet<>(read.keys()));
        wanted.putAll(missing);
        if (!wanted.isEmpty() && read.release() > 0) search(read.file(), read.release());
        wanted.keySet().retainAll(missing.keySet());
        for (String application : wanted.values().stream()
                .map(SecretRead.Unlocated::application)
                .distinct()
                .toList())
            for (KeyValue each : store.range(FileKeys.pointers(environment, application), ReadLevel.STALE))
                for (long number : Pointer.decode(each).served())
                    search(FileKeys.parse(each.key()).file(), number);
        missing.values().forEach(each -> add(environment + "/" + each.application(), each.key()));
        return keysByOrigin;
    }

    private void search(Coordinate file, long number) {
        store.one(FileKeys.release(file, number), ReadLevel.STALE)
                .map(StoredRelease::decode)
                .map(stored -> SecretTransfer.nameSecrets(
                        file, stored.formatOf(file.file()), stored.release().text()))
                .orElse(Map.of())
                .forEach((encrypted, name) -> {
                    String fingerprint = SecretRead.toFingerprint(encrypted);
                    if (!wanted.containsKey(fingerprint)) return;
                    missing.remove(fingerprint);
                    add(toTarget(file, number), Excerpts.truncate(Secrets.mask(name), NAME_LENGTH_MAX));
                });
    }

    private void add(String origin, String key) {
        Set<String> keys = keysByOrigin.computeIfAbsent(origin, _ -> new TreeSet<>());
        if (!key.isEmpty()) keys.add(key);
    }
}
