package dev.attune.centre.apply;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.access.Principal;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.FileDrift;
import dev.attune.centre.files.FileBatch;
import dev.attune.centre.files.SettingsService;
import dev.attune.centre.secrets.Secrets;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A desired file with encrypted secrets, together with what is stored.
 *
 * @param content the content to release; empty for a deletion
 * @param base the current release; 0 for none
 * @param current the content of that release
 * @param settings the desired settings
 */
record PreparedFile(
        DesiredFile desired,
        Coordinate file,
        DriftState state,
        Bytes content,
        long base,
        Bytes current,
        FileSettings settings,
        boolean settingsChanged,
        String source,
        SecretMatcher secrets) {

    boolean needsRelease() {
        return state != DriftState.SAME && state != DriftState.RELEASING;
    }

    FileBatch.Item toItem() {
        return state == DriftState.DELETED
                ? new FileBatch.Item.Delete(file, base)
                : new FileBatch.Item.Put(file, content, base);
    }

    ChangeEdit toEdit() {
        return new ChangeEdit(file.application(), file.cluster(), file.file(), state == DriftState.DELETED, base);
    }

    CompletableFuture<Long> storeSettings(SettingsService service, Principal caller) {
        return settingsChanged
                ? service.put(caller, file.environment(), file.application(), file.file(), settings)
                : completedFuture(0L);
    }

    /** Returns a warning if the content may hold a current secret in plaintext; otherwise an empty string. */
    private String describeLostSecrets() {
        int count = Secrets.tokens(TextFile.shown(current)).size();
        if (count == 0) return "";
        Format format = settings.formatOf(file.file());
        Map<String, String> before =
                Documents.findKeys(file.file(), format, current).orElse(Map.of());
        if (before.isEmpty())
            return Secrets.tokens(TextFile.shown(content)).size() < count
                    ? "has fewer secrets than before; check its {secret} marks"
                    : "";
        return Documents.findKeys(file.file(), format, content).orElse(Map.of()).entrySet().stream()
                .filter(each -> Secrets.tokens(each.getValue()).isEmpty()
                        && !Secrets.tokens(before.getOrDefault(each.getKey(), ""))
                                .isEmpty())
                .findFirst()
                .map(each -> "key " + each.getKey() + " is no longer a secret; check the {secret} marks")
                .orElse("");
    }

    /** Returns the diff's two sides with masked secrets, unless they are binary, may expose a secret, or {@code withContents} is false. */
    FileDrift toDrift(boolean withContents) {
        String warning = state == DriftState.CHANGED ? describeLostSecrets() : "";
        if (!warning.isEmpty())
            return new FileDrift(desired.path(), state.name(), base, settingsChanged, source, null, null, warning);
        if (!withContents || !needsRelease() || settings.formatOf(file.file()) == Format.BINARY)
            return new FileDrift(desired.path(), state.name(), base, settingsChanged, source, null, null, null);
        String before = TextFile.shown(current);
        Set<String> unchanged = Set.copyOf(Secrets.tokens(before));
        String after = SecretSyntax.ENCRYPTED
                .matcher(TextFile.shown(content))
                .replaceAll(match -> SecretSyntax.MASK + (unchanged.contains(match.group()) ? "" : " (new secret)"));
        return new FileDrift(
                desired.path(), state.name(), base, settingsChanged, source, Secrets.mask(before), after, null);
    }
}
