package dev.attune.workflows.apply;

import dev.attune.access.Principal;
import dev.attune.api.ApiValues;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.FileDrift;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.edit.Credentials;
import dev.attune.config.edit.ForeignCiphers;
import dev.attune.config.edit.NamedSecrets;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.edit.SecretComparison;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.ParsedContents;
import dev.attune.services.files.secrets.SecretTransfer;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.settings.SettingsService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A desired file with encrypted secrets, together with what is stored.
 *
 * @param content the content to release; empty for a deletion
 * @param base the current release; 0 for none
 * @param current the content of that release
 * @param settings the desired settings
 * @param storedSettings the current settings
 * @param effects what a release does beyond its diff
 * @param declares the keys whose tuned values the source declares
 */
record PreparedFile(
        DesiredFile desired,
        Coordinate file,
        DriftState state,
        Bytes content,
        long base,
        Bytes current,
        FileSettings settings,
        FileSettings storedSettings,
        ManagedState managed,
        SecretMatcher secrets,
        Effects effects,
        List<String> declares) {
    /**
     * What a release does that its diff does not show.
     *
     * @param copiedSecrets the secrets whose values come from another environment
     */
    record Effects(List<CodedWarning> warnings, List<String> copiedSecrets, List<String> unsetSecrets) {
        static final Effects NONE = new Effects(List.of(), List.of(), List.of());

        static Effects of(List<CodedWarning> warnings, SecretTransfer transfer) {
            return new Effects(
                    warnings, transfer.copied(), List.copyOf(transfer.unset().keySet()));
        }
    }

    PreparedFile with(Effects found) {
        return new PreparedFile(
                desired,
                file,
                state,
                content,
                base,
                current,
                settings,
                storedSettings,
                managed,
                secrets,
                found,
                declares);
    }

    /** Returns an unchanged file as the change that it is for the instances of an obsolete rollout. */
    PreparedFile asRevertOf(FileRollout rollout) {
        DriftState shown = desired.base64() == null ? DriftState.DELETED : DriftState.CHANGED;
        return new PreparedFile(
                desired,
                file,
                shown,
                content,
                base,
                rollout.text(),
                settings,
                storedSettings,
                managed,
                secrets,
                effects,
                declares);
    }

    /** Returns the source that manages the file; empty for none. */
    String source() {
        return managed.stored().source();
    }

    /**
     * Returns the write that lets a source manage the file; empty for a deletion.
     *
     * @param change the change that releases the content; empty if that is current
     */
    Optional<Operation> planOwnership(SourceRef owner, Principal author, String change) {
        String origin = desired.origin();
        if (origin == null) return Optional.empty();
        SourceMerge merge = managed.merge();
        SourceBase last = managed.base();
        ManagedFile.Submission submission = !needsRelease()
                ? ManagedFile.Submission.none(base)
                // Without a base, the source's values count as changes until it has released them.
                : last == null
                        ? new ManagedFile.Submission(change, base, Map.of(), 0, base, managed.running())
                        : last.submit(change, base, managed.running());
        return Optional.of(new ManagedFile(
                        owner.name(),
                        origin,
                        author.name(),
                        secrets.findSupplied(content, current),
                        secrets.ciphers().fingerprints(),
                        merge == null ? null : merge.planValues(parseStored(content), author.name()),
                        submission,
                        managed.listed())
                .put(file));
    }

    /** Returns whether the source has changed nothing but values in whose place the current secrets stay. */
    boolean changesOnlyCiphers() {
        return state == DriftState.SAME
                && (!secrets.ciphers().changed().isEmpty()
                        || !managed.listUncompared().isEmpty());
    }

    /** Returns whether there is nothing to release, but the file's record needs an update. */
    boolean outdatesRecord() {
        return state == DriftState.SAME && (changesOnlyCiphers() || managed.isOutdated(base));
    }

    /** Returns whether the source must submit the file only to bring the server's records up to date. */
    boolean isOnlyRecorded() {
        return state == DriftState.SAME
                && !changesSettings()
                && !changesOnlyCiphers()
                && (outdatesRecord() || !managed.listKept().isEmpty());
    }

    boolean needsRelease() {
        return state != DriftState.SAME && state != DriftState.RELEASING;
    }

    FileEdit toItem() {
        return state == DriftState.DELETED
                ? new FileEdit.Delete(file, base, false)
                : new FileEdit.PutEncrypted(
                        file, base, content, toEdit().settings(), secrets.supplied(), null, declares);
    }

    /** Returns the settings of the environment with the approvals that a change of these files needs. */
    static EnvironmentSettings selectRules(ApprovalQuery approvals, EnvironmentSettings all, List<PreparedFile> files) {
        return approvals.selectRules(
                all,
                files.stream().map(each -> each.file.application()).toList(),
                () -> files.stream()
                        .filter(PreparedFile::needsChange)
                        .map(PreparedFile::toItem)
                        .toList());
    }

    ChangeEdit toEdit() {
        return new ChangeEdit(
                        file.application(),
                        file.cluster(),
                        file.file(),
                        state == DriftState.DELETED,
                        base,
                        changesSettings() ? new SettingsEdit(storedSettings, settings) : null)
                .declaring(declares);
    }

    boolean changesSettings() {
        return !settings.equals(storedSettings);
    }

    /** Returns whether the settings need an approval, and so a change even if no content changes. */
    boolean needsApprovalForSettings(EnvironmentSettings rules) {
        return rules.approvals() > 0
                && desired.base64() != null
                && new SettingsEdit(storedSettings, settings).needsApproval();
    }

    /** Returns whether the settings belong in the change, which is planned with them. */
    boolean defersSettings(EnvironmentSettings rules, boolean releasesContent) {
        boolean mayAffectOthers = releasesContent && new SettingsEdit(storedSettings, settings).needsApproval();
        return needsApprovalForSettings(rules) || (desired.base64() != null && (needsRelease() || mayAffectOthers));
    }

    /** Fails if the caller could not store the settings directly, unless they wait for an approval. */
    void checkSettings(SettingsService service, Principal caller, EnvironmentSettings rules) {
        if (changesSettings() && !needsApprovalForSettings(rules)) service.requireAllowed(caller, file, settings);
    }

    /** Stores the settings unless they need an approval, and returns what remains to be done. */
    PreparedFile storeSettings(SettingsService service, Principal caller, EnvironmentSettings rules) {
        if (!changesSettings() || needsApprovalForSettings(rules)) return this;
        service.update(caller, file, now -> FilePreparer.merge(now, desired.settings()));
        return withoutSettings();
    }

    /** Returns the file as if its settings were not to change. */
    PreparedFile withoutSettings() {
        return new PreparedFile(
                desired, file, state, content, base, current, settings, settings, managed, secrets, effects, declares);
    }

    /** Returns whether the content or the remaining settings need a change. */
    boolean needsChange() {
        return needsRelease() || (state == DriftState.SAME && changesSettings());
    }

    /** Returns a warning if the source has a secret in plaintext, or names one that has no value yet; otherwise an empty string. */
    private Optional<CodedWarning> warnOfSecrets() {
        Bytes given = FilePreparer.decode(desired);
        Optional<CodedWarning> warning = Optional.empty();
        try {
            if (state == DriftState.NEW && NamedSecrets.mayOccurIn(given))
                warning = NamedSecrets.list(parse(given)).stream()
                        .findFirst()
                        .map(key -> "the secret " + key + " is withheld from programs until you run: "
                                + describeSet(List.of(key)))
                        .map(WarningCode.SECRET_EMPTY::with);
            else if (state != DriftState.DELETED && SecretSyntax.mayHaveEncrypted(current))
                warning = new SecretComparison(parse(current), markCredentials(parse(given)))
                        .findPlaintext().stream()
                                .findFirst()
                                .map(key -> "the source has the secret " + key
                                        + " in plaintext; to keep the value on the server, write only "
                                        + SecretSyntax.MARK)
                                .map(WarningCode.SECRET_IN_PLAINTEXT::with);
        } catch (InvalidDocumentException e) {
            // The format has changed, or the whole file is marked.
        }
        return warning;
    }

    /** Returns what a reviewer must know, and the diff does not show. */
    List<CodedWarning> listWarnings() {
        List<CodedWarning> warnings = new ArrayList<>(effects.warnings);
        ForeignCiphers ciphers = secrets.ciphers();
        if (needsRelease() && !ciphers.unset().isEmpty())
            warnings.add(WarningCode.CIPHER_NOT_DECRYPTED.with(
                    "clients get the {cipher} value of " + String.join(", ", ciphers.unset())
                            + " undecrypted, until you run: " + describeSet(ciphers.unset())));
        if (!ciphers.changed().isEmpty())
            warnings.add(WarningCode.CIPHER_NOT_DECRYPTED.with("the source has a new {cipher} value for "
                    + String.join(", ", ciphers.changed()) + ", but the secret in Attune stays. To change it, run: "
                    + describeSet(ciphers.changed())));
        List<String> uncompared = managed.listUncompared();
        if (!uncompared.isEmpty())
            warnings.add(WarningCode.SECRET_IN_PLAINTEXT.with("the secret " + String.join(", ", uncompared)
                    + " was changed in Attune and stays, because this token cannot tell whether the source's value is new."
                    + " To change it, run: " + describeSet(uncompared)));
        return warnings;
    }

    /** Returns the command that sets a secret. It names the key if there is only one, and a shell takes it as it is. */
    private String describeSet(Collection<String> keys) {
        if (!settings.formatOf(file.file()).hasKeys()) return "attune edit " + file;
        String key = String.join(" ", keys);
        return "attune set " + file + " " + (key.matches("\\w[\\w.-]*") ? key : "KEY") + " --secret -f -";
    }

    /** Returns the keys of the secrets that a release would create without a value. */
    List<String> listEmptySecrets() {
        Bytes given = FilePreparer.decode(desired);
        List<String> keys = new ArrayList<>(effects.unsetSecrets);
        if (state == DriftState.NEW && NamedSecrets.mayOccurIn(given))
            keys.addAll(NamedSecrets.list(
                    Document.storedOrBinary(file.file(), settings.formatOf(file.file()), given, NodeLimits.parsing())));
        return keys;
    }

    /** A source need not mark what is encrypted anyway. */
    private static Document markCredentials(Document given) {
        Set<NamedValue> credentials = Credentials.find(given);
        return credentials.isEmpty()
                ? given
                : given.withContent(Credentials.mark(given, credentials, text -> SecretSyntax.MARK));
    }

    private Document parseStored(Bytes version) {
        return ParsedContents.parseStored(file.file(), settings.formatOf(file.file()), version);
    }

    private Document parse(Bytes version) {
        return Document.stored(file.file(), settings.formatOf(file.file()), version, NodeLimits.parsing());
    }

    /** Returns the diff's two sides with masked secrets, unless they are binary or {@code withContents} is false. */
    FileDrift toDrift(boolean withContents, Consumer<CodedWarning> coded) {
        Optional<CodedWarning> ofSecrets = warnOfSecrets();
        ofSecrets.ifPresent(coded);
        listWarnings().forEach(coded);
        String warning = ofSecrets.map(CodedWarning::message).orElse(null);
        List<String> others = ApiValues.emptyToNull(
                listWarnings().stream().map(CodedWarning::message).toList());
        if (!withContents || !needsRelease() || settings.formatOf(file.file()) == Format.BINARY)
            return new FileDrift(
                    desired.path(),
                    state.name(),
                    base,
                    changesSettings()
                            || changesOnlyCiphers()
                            || (isOnlyRecorded()
                                    && (managed.hasCaughtUp()
                                            || !managed.listKept().isEmpty())),
                    source(),
                    null,
                    null,
                    warning,
                    others,
                    null);
        Credentials.Masked shown = Credentials.mask(parseStored(current), parseStored(content));
        String before = shown.before();
        Set<String> unchanged = Set.copyOf(Secrets.tokens(before));
        String after = SecretSyntax.ENCRYPTED
                .matcher(shown.after())
                .replaceAll(match -> SecretSyntax.MASK + (unchanged.contains(match.group()) ? "" : " (new secret)"));
        return new FileDrift(
                desired.path(),
                state.name(),
                base,
                changesSettings(),
                source(),
                Secrets.mask(before),
                after,
                warning,
                others,
                null);
    }
}
