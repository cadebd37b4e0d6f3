package dev.attune.services.write.plan;

import dev.attune.config.edit.NamedValue;
import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.StoredRelease;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.secrets.Secrets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Keeps the ciphertext of a secret that is entered again, so that instances and histories see no change. */
final class UnchangedSecrets {
    private UnchangedSecrets() {}

    /** Returns a content with the stored value of each key whose plaintext is the same. Its author must be allowed to read them, because a match confirms a guess. */
    static Document keep(Secrets secrets, FileSnapshot snapshot, StoredRelease replaced, Document next) {
        if (next.suppliedSecrets().isEmpty()) return next;
        Map<NamedValue, String> stored = new HashMap<>();
        for (NamedValue each : NamedValue.list(snapshot.parse(replaced)))
            if (each.isSecret()) stored.put(describe(secrets, snapshot, each), each.value());
        Map<NamedValue, String> kept = new HashMap<>();
        Set<String> supplied = new HashSet<>(next.suppliedSecrets());
        for (NamedValue each : NamedValue.list(next)) {
            if (stored.isEmpty()
                    || !each.isSecret()
                    || !next.suppliedSecrets().containsAll(Secrets.tokens(each.value()))) continue;
            String same = stored.remove(describe(secrets, snapshot, each));
            if (same == null) continue;
            kept.put(each, same);
            supplied.addAll(Secrets.tokens(same));
        }
        return kept.isEmpty()
                ? next
                : next.withContent(
                                NamedValue.replace(next, kept.keySet(), each -> kept.getOrDefault(each, each.value())))
                        .withSuppliedSecrets(supplied);
    }

    /** Includes the IDs of the encryption keys, because entering a secret again is a way to change its key. */
    private static NamedValue describe(Secrets secrets, FileSnapshot snapshot, NamedValue secret) {
        return new NamedValue(
                secret.key() + " "
                        + SecretSyntax.ENCRYPTED.matcher(secret.value()).replaceAll("{$1.$2}"),
                secrets.toComparable(snapshot.file(), secret.value(), any -> true));
    }
}
