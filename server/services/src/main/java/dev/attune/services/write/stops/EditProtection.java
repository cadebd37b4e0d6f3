package dev.attune.services.write.stops;

import dev.attune.access.FilePermissions;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.release.TunedValues;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.ParsedContents;
import dev.attune.services.write.plan.EmergencyValues;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code apply} and {@code promote} from repeating the {@link StoppedEdits} of an environment, and from undoing its {@link EmergencyValues}.
 * An instance serves one request. Not thread-safe; blocks.
 */
public final class EditProtection {
    private final KeyspaceClient store;
    private final StoppedEdits edits;
    private final Map<Coordinate, EmergencyValues> emergencies;
    private final Intent intent;

    /**
     * What a source would write.
     *
     * @param current null if the file does not exist
     * @param next null for a deletion
     * @param declares the keys whose tuned values the source has itself
     */
    public record Candidate(
            Coordinate file,
            Format format,
            @Nullable Bytes current,
            @Nullable Bytes next,
            SecretAliases secrets,
            List<String> declares) {
        public Candidate(
                Coordinate file, Format format, @Nullable Bytes current, @Nullable Bytes next, SecretAliases secrets) {
            this(file, format, current, next, secrets, List.of());
        }

        @Nullable Document parse(@Nullable Bytes content, TunedValues tuned) {
            return content == null ? null : tuned.removeFrom(ParsedContents.parseStored(file.file(), format, content));
        }
    }

    /** The keys of a file at which a source is refused, because of an emergency release or of a rollback. */
    public record ProtectedKeys(List<String> emergency, List<String> rolledBack) {}

    public EditProtection(KeyspaceClient store, String environment, ReadLevel level, FilePermissions permissions) {
        this(store, environment, level, permissions, Intent.NONE);
    }

    public EditProtection(
            KeyspaceClient store, String environment, ReadLevel level, FilePermissions permissions, Intent intent) {
        this.intent = intent;
        this.store = store;
        this.emergencies = EmergencyValues.list(store, environment, level);
        // That read has brought this node up to date.
        ReadLevel local = level.linearizable() ? ReadLevel.STALE : level;
        this.edits = new StoppedEdits(store, environment, local, permissions);
    }

    /** Returns the warnings of a write. Fails with {@code FAILED_PRECONDITION} if it repeats or undoes something that no override names. */
    public List<CodedWarning> check(Candidate write, List<String> overrides) {
        RepeatedParts all = edits.find(write);
        RepeatedParts repeated = all.retain(each -> !intent.lifts(each.stop()));
        List<String> lifted = new ArrayList<>(all.listNames());
        lifted.removeAll(repeated.listNames());

        RepeatedParts blocked = repeated.without(overrides);
        // While an emergency value is current, its own refusal says what the source must have.
        blocked.retain(each -> each.stop().kind() != StoppedWrite.Kind.EMERGENCY)
                .requireNone();
        List<CodedWarning> warnings = new ArrayList<>();
        checkValues(write, overrides, lifted).ifPresent(warnings::add);
        blocked.requireNone();
        repeated.toWarning()
                .filter(own -> warnings.stream().noneMatch(each -> each.code().equals(own.code())))
                .ifPresent(warnings::add);
        return warnings;
    }

    /**
     * Returns the keys in which a source repeats a stopped edit, and the emergency values that it may undo. Their current values are no manual edits
     * that stay. The name of the file stands for all its keys.
     */
    public List<String> listDisputed(Candidate source, List<String> overrides) {
        List<String> names = new ArrayList<>(edits.find(source)
                .retain(each -> each.known() && each.stop().kind() != StoppedWrite.Kind.EMERGENCY)
                .listNames());
        // Earlier releases stored a rollback as an emergency value.
        listCurrentValues(source.file).stream()
                .filter(each -> each.rollback() || overrides.contains("*") || overrides.contains(each.key()))
                .forEach(each -> names.add(each.key()));
        return names;
    }

    /** Returns whether the effect of the checked writes counts as intended. */
    public boolean isIntended() {
        return intent == Intent.DECLARED;
    }

    /** @param lifted the keys that only Attune has stopped, and that the intent frees */
    private Optional<CodedWarning> checkValues(Candidate write, List<String> overrides, List<String> lifted) {
        EmergencyValues emergency = emergencies.get(write.file);
        if (emergency == null || write.next == null) return Optional.empty();
        return emergency
                .checkUndo(
                        write.format,
                        write.current,
                        write.next,
                        overrides,
                        each -> !(each.rollback() && lifted.contains(each.key())))
                .map(WarningCode.EMERGENCY_UNDONE::with);
    }

    /** Returns the files in which anything is protected. */
    public Set<Coordinate> listFiles() {
        Set<Coordinate> files = new LinkedHashSet<>(emergencies.keySet());
        files.addAll(edits.listFiles());
        return files;
    }

    /** Returns the files that have a stopped edit. */
    public Set<Coordinate> listStoppedFiles() {
        return edits.listFiles();
    }

    /** Returns the protected keys of a file, except secrets, whose values stay on the server. */
    public ProtectedKeys listKeys(Coordinate file) {
        Set<String> emergency = new LinkedHashSet<>();
        Set<String> rolledBack = new LinkedHashSet<>();
        for (EmergencyValues.Entry each : listCurrentValues(file))
            (each.rollback() ? rolledBack : emergency).add(each.key());
        rolledBack.addAll(edits.listRolledBack(file));
        return new ProtectedKeys(List.copyOf(emergency), List.copyOf(rolledBack));
    }

    private List<EmergencyValues.Entry> listCurrentValues(Coordinate file) {
        EmergencyValues values = emergencies.get(file);
        if (values == null) return List.of();
        return new Transactions(store).run(view -> {
            FileSnapshot snapshot = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file);
            return values.findCurrentExceptSecrets(
                    snapshot.format(), snapshot.current() == 0 ? null : snapshot.readCurrentContent());
        });
    }

    /** Forgets what was stopped in a file that a source has submitted: it has given that up, or may release it. */
    public void forgetStopped(Coordinate file, boolean deleted) {
        if (deleted) edits.forgetAfterDeletion(file);
        else edits.forget(file);
    }

    /** Ends the protection of the emergency values that a source has too. A null content means that it lacks the file. */
    public void settleEmergencies(Coordinate file, Format format, @Nullable Bytes source) {
        EmergencyValues values = emergencies.get(file);
        if (values != null) values.settle(store, format, source);
    }

    /** Ends all protection of a file, because a source has its current content. */
    public void end(Coordinate file) {
        EmergencyValues values = emergencies.get(file);
        if (values != null) values.settleAll(store);
        forgetStopped(file, false);
    }

    /** Forgets the stopped edits of a file unless a promotion of this whole source would repeat one. */
    public void settleEdits(Candidate source) {
        edits.forgetUnlessIn(source);
    }
}
