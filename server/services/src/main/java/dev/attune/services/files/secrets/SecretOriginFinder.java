package dev.attune.services.files.secrets;

import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.AsyncKeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Finds the files in which the imported secrets of a read are written. It reads one release at a time. Used once; does not block. */
final class SecretOriginFinder {
    private final AsyncKeyspaceClient store;
    private final SecretRead read;
    private final Map<String, Set<String>> keysByOrigin = new TreeMap<>();
    private final Set<SecretRead.Imported> missing;

    SecretOriginFinder(AsyncKeyspaceClient store, SecretRead read) {
        this.store = store;
        this.read = read;
        missing = new HashSet<>(read.imported());
    }

    /** Completes with the keys by their file and release. A secret that its file has since replaced is listed under its application. */
    CompletableFuture<Map<String, Set<String>>> find() {
        String environment = read.file().environment();
        CompletableFuture<Void> done = CompletableFuture.allOf();
        for (String application : missing.stream()
                .map(SecretRead.Imported::application)
                .distinct()
                .toList())
            done = done.thenCompose(next -> store.range(FileKeys.pointers(environment, application), ReadLevel.STALE))
                    .thenCompose(this::searchFiles);
        return done.thenApply(all -> {
            missing.forEach(each -> add(environment + "/" + each.application(), each));
            return keysByOrigin;
        });
    }

    private CompletableFuture<Void> searchFiles(List<KeyValue> pointers) {
        CompletableFuture<Void> done = CompletableFuture.allOf();
        for (KeyValue each : pointers) {
            Coordinate file = FileKeys.parse(each.key()).file();
            for (long number : Pointer.decode(each).served())
                done = done.thenCompose(next -> store.one(FileKeys.release(file, number), ReadLevel.STALE))
                        .thenAccept(found -> found.ifPresent(stored ->
                                searchRelease(file, StoredRelease.decode(stored).release())));
        }
        return done;
    }

    private void searchRelease(Coordinate file, Release release) {
        if (!SecretSyntax.mayHaveEncrypted(release.text())) return;
        Set<String> present = SecretRead.listFingerprints(release.text());
        for (SecretRead.Imported each : read.imported())
            if (present.contains(each.fingerprint())) {
                missing.remove(each);
                add(file + " release " + release.number(), each);
            }
    }

    private void add(String origin, SecretRead.Imported secret) {
        keysByOrigin.computeIfAbsent(origin, first -> new TreeSet<>()).add(secret.key());
    }
}
