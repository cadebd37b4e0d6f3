package dev.attune.services.write.plan;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.Importers;
import dev.attune.services.files.policies.InstanceReader;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks that those who read a file still get a value that is encrypted although its author did not mark it. Thread-safe; blocks. */
public final class SecretReaders {
    private final InstanceReader instances;

    public SecretReaders(InstanceReader instances) {
        this.instances = instances;
    }

    /** Fails with {@code FAILED_PRECONDITION} if a connected instance or an anonymous token may read the file, but not its secrets. */
    void requireAccess(FileSnapshot snapshot, String keys) {
        Coordinate file = snapshot.file();
        for (Principal each : instances.listAnonymous(file.environment()))
            if (each.rights().allows(Verb.READ, file) && !each.rights().allows(Verb.READ_SECRET, file))
                throw refuse(file, keys, "the anonymous clients of a compatibility API", each.name());
        Map<String, Set<String>> files = new TreeMap<>();
        files.put(file.application(), new HashSet<>(Set.of(file.file())));
        for (String address : new Importers(snapshot.view(), Map.of()).find(snapshot)) {
            String[] parts = address.split("/", 4);
            files.computeIfAbsent(parts[1], none -> new HashSet<>()).add(parts[3]);
        }
        files.forEach((application, names) -> {
            for (InstanceRecord each : instances
                    .list(file.environment(), application, ReadLevel.STALE)
                    .value()) {
                InstanceRecord.Token token = each.token();
                if (token != null && !readsSecrets(token, file) && reads(each, file.cluster(), names))
                    throw refuse(
                            file,
                            keys,
                            "the instance " + application + "/" + each.spec().id(),
                            token.name());
            }
        });
    }

    private static boolean readsSecrets(InstanceRecord.Token token, Coordinate file) {
        return new FilePermissions(token.secretFiles().stream()
                        .map(each -> new Grant(
                                file.environment(), each.application(), each.file(), Set.of(Verb.READ_SECRET)))
                        .toList())
                .allows(Verb.READ_SECRET, file);
    }

    private static boolean reads(InstanceRecord instance, String overlay, Set<String> files) {
        InstanceRecord.Spec spec = instance.spec();
        return List.of(Coordinate.DEFAULT_CLUSTER, spec.cluster(), spec.dataCentre())
                        .contains(overlay)
                && (instance.files().isEmpty() || instance.files().stream().anyMatch(files::contains));
    }

    private static AttuneException refuse(Coordinate file, String keys, String reader, String token) {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                keys + " must be encrypted, but " + reader + " could then no longer read the value. Give the token "
                        + token + " the grant " + file.environment() + "/" + file.application() + "/" + file.file()
                        + ":read-secret. If the value is public, pass --plaintext.");
    }
}
