package dev.attune.services.pipeline;

import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.CallerNames;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.secrets.RotatedSecrets;
import dev.attune.services.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Names the secrets that a rollback changes, or keeps them. It compares ciphertexts, so it cannot confirm a guess. */
final class RollbackSecrets {
    private static final int NAMES_MAX = 5;

    private RollbackSecrets() {}

    /** Returns the release that a rollback returns to, with the secrets that it keeps. */
    static StoredRelease readTarget(FileSnapshot snapshot, FileEdit.RollBack back) {
        return back.keepsSecrets() && snapshot.current() > 0
                ? findRotated(snapshot, back).kept()
                : snapshot.readRelease(back.release());
    }

    /** Returns whether the edit restores a secret that somebody else has replaced in the current release. */
    static boolean undoesRotationByOther(ResolvedEdit edit, String who) {
        FileSnapshot snapshot = edit.snapshot();
        return edit.edit() instanceof FileEdit.RollBack back
                && !back.keepsSecrets()
                && snapshot.current() > 0
                && !CallerNames.isSame(
                        snapshot.readRelease(snapshot.current()).release().author(), who)
                && !findRotated(snapshot, back).names().isEmpty();
    }

    private static RotatedSecrets findRotated(FileSnapshot snapshot, FileEdit.RollBack back) {
        return RotatedSecrets.between(
                snapshot.file(), snapshot.readRelease(back.release()), snapshot.readRelease(snapshot.current()));
    }

    /** Returns a warning, unless the edit is no rollback or leaves the secrets as they are. */
    static Optional<String> describe(ResolvedEdit edit) {
        FileSnapshot snapshot = edit.snapshot();
        if (!(edit.edit() instanceof FileEdit.RollBack back) || snapshot.current() == 0) return Optional.empty();
        Map<String, List<String>> now = listSecrets(snapshot, snapshot.readRelease(snapshot.current()));
        Map<String, List<String>> then = listSecrets(snapshot, readTarget(snapshot, back));
        List<String> changed = Stream.concat(now.keySet().stream(), then.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(now.get(name), then.get(name)))
                .toList();
        if (changed.isEmpty()) return Optional.empty();
        String names = String.join(", ", changed.subList(0, Math.min(NAMES_MAX, changed.size())))
                + (changed.size() > NAMES_MAX ? ", ..." : "");
        return Optional.of("The rollback changes a secret of " + edit.file() + ": " + names + ".");
    }

    /** Returns the ciphertexts of a release by their key or reference. In a file without keys, they go by the name of the file. */
    private static Map<String, List<String>> listSecrets(FileSnapshot snapshot, StoredRelease release) {
        String file = snapshot.file().file();

        Map<String, String> values = new TreeMap<>(release.bindings());
        values.putAll(ProfileKeys.read(
                        file, release.formatOf(file), release.release().text(), NodeLimits.parsing())
                .orElseGet(() -> Map.of(file, TextFile.shown(release.release().text()))));
        Map<String, List<String>> secrets = new TreeMap<>();
        values.forEach((name, value) -> secrets.put(name, Secrets.tokens(value)));
        secrets.values().removeIf(List::isEmpty);
        return secrets;
    }
}
