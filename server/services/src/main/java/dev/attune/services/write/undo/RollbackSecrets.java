package dev.attune.services.write.undo;

import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.CallerNames;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.secrets.RotatedSecrets;
import dev.attune.services.files.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Names the secrets that a rollback changes. It compares ciphertexts, so it cannot confirm a guess. */
public final class RollbackSecrets {
    private static final int NAMES_MAX = 5;

    private RollbackSecrets() {}

    /** Returns whether the undo of the last write restores a secret that somebody else has replaced in it. */
    public static boolean undoesRotationByOther(FileSnapshot snapshot, StoredRelease restored, String who) {
        return snapshot.current() > 0
                && !RotatedSecrets.between(snapshot.file(), restored, snapshot.readRelease(snapshot.current()))
                        .names()
                        .isEmpty()
                && !CallerNames.isSame(
                        RollbackHistory.findLastWrite(snapshot).release().author(), who);
    }

    /** Returns a warning, unless the rollback leaves the secrets as they are. */
    public static Optional<String> describe(FileSnapshot snapshot, StoredRelease restored) {
        if (snapshot.current() == 0) return Optional.empty();
        Map<String, List<String>> now = listSecrets(snapshot, snapshot.readRelease(snapshot.current()));
        Map<String, List<String>> then = listSecrets(snapshot, restored);
        List<String> changed = Stream.concat(now.keySet().stream(), then.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(now.get(name), then.get(name)))
                .toList();
        if (changed.isEmpty()) return Optional.empty();
        String names = String.join(", ", changed.subList(0, Math.min(NAMES_MAX, changed.size())))
                + (changed.size() > NAMES_MAX ? ", ..." : "");
        return Optional.of("The undo changes a secret of " + snapshot.file() + ": " + names + ".");
    }

    /** Returns the ciphertexts of a release by their key or reference. In a file without keys, they go by the name of the file. */
    private static Map<String, List<String>> listSecrets(FileSnapshot snapshot, StoredRelease release) {
        String file = snapshot.file().file();

        Map<String, String> values = new TreeMap<>(release.bindings());
        String text = TextFile.shown(release.release().text());
        Format format = release.formatOf(file);
        // Without escapes, a value can have only what the text has.
        boolean escapes = text.indexOf('\\') >= 0 || format == Format.XML;
        if (values.isEmpty() && !escapes && !text.contains(SecretSyntax.ENCRYPTED_START)) return Map.of();
        values.putAll(ProfileKeys.read(file, format, release.release().text(), NodeLimits.parsing())
                .orElseGet(() -> Map.of(file, text)));
        Map<String, List<String>> secrets = new TreeMap<>();
        values.forEach((name, value) -> secrets.put(name, Secrets.tokens(value)));
        secrets.values().removeIf(List::isEmpty);
        return secrets;
    }
}
