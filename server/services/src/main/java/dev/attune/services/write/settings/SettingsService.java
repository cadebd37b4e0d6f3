package dev.attune.services.write.settings;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeState;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.SettingsDiff;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.DependencyCheck;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.notify.event.RelaxedRules;
import dev.attune.services.write.effect.ChangedFile;
import dev.attune.services.write.effect.RequiredApprovals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/**
 * Reads and writes the settings of files and environments, and checks the caller's permissions. Thread-safe. The reads
 * and writes block, so call them on a worker thread.
 */
public final class SettingsService {
    private final KeyspaceClient reads;
    private final Transactions transactions;
    private final Audit audit;
    private final PublicFiles publicFiles;
    private final FileNameWatches nameWatches;

    public SettingsService(KeyspaceClient reads, Audit audit) {
        this.reads = reads;
        this.transactions = new Transactions(reads);
        this.audit = audit;
        this.publicFiles = new PublicFiles(reads);
        this.nameWatches = new FileNameWatches(reads);
    }

    public FileSettings file(Principal caller, String environment, String application, String file) {
        return file(caller, environment, application, file, ReadLevel.LINEARIZABLE);
    }

    /** Returns the settings of a file in a state that is at least this recent. */
    public FileSettings file(Principal caller, String environment, String application, String file, ReadLevel level) {
        caller.requireInSomeOverlay(List.of(Verb.READ), environment, application, file);
        return reads.one(FileSettings.key(environment, application, file), level)
                .map(each -> FileSettings.decode(each.value()))
                .orElse(FileSettings.NONE);
    }

    /**
     * Returns the settings of an application's files that the caller may read, by file name. Omits files without
     * settings.
     */
    public Map<String, FileSettings> files(Principal caller, String environment, String application, ReadLevel level) {
        caller.require(Permission.KNOWN);
        return readSettings(caller, environment, application, FileSettings.all(environment, application), level);
    }

    /** Returns the settings of a file and of the application's files whose names start with its name, as {@link #files} does. */
    public Map<String, FileSettings> filesStartingWith(Principal caller, Coordinate file, ReadLevel level) {
        caller.require(Permission.KNOWN);
        KeyRange range = KeyRange.prefix(FileSettings.key(file.environment(), file.application(), file.file()));
        return readSettings(caller, file.environment(), file.application(), range, level);
    }

    private Map<String, FileSettings> readSettings(
            Principal caller, String environment, String application, KeyRange range, ReadLevel level) {
        List<KeyValue> all = reads.range(range, level);
        Map<String, FileSettings> settings = new TreeMap<>();
        for (KeyValue each : all) {
            String file = FileSettings.file(each.key()).file();
            if (caller.rights().allowsInSomeOverlay(Verb.READ, environment, application, file))
                settings.put(file, FileSettings.decode(each.value()));
        }
        return settings;
    }

    /**
     * Returns the public file of this name, in any letter case. If there are several, the one with the oldest settings is
     * used. A file that the caller may not read is left out.
     */
    public PublicFileLookup publicFile(Principal caller, String environment, String file, ReadLevel level) {
        caller.require(Permission.KNOWN);
        PublicFileLookup found = publicFiles.named(environment, file, level);
        return new PublicFileLookup(
                found.file().filter(each -> caller.rights().allows(Verb.READ, each)), found.settingsRevision());
    }

    /**
     * Reports releases, deletions and changed settings of the files of an environment that have this name, in any letter case
     * and with or without one more suffix. Files that the caller may not read are left out. Returns the action that ends the watch.
     */
    public Runnable watchName(Principal caller, String environment, String name, FileNameListener listener) {
        caller.require(Permission.KNOWN);
        return nameWatches.add(environment, name, new FileNameListener() {
            @Override
            public void changed(Coordinate file, boolean settings, long revision) {
                if (caller.rights().allows(Verb.READ, file)) listener.changed(file, settings, revision);
            }

            @Override
            public void missed() {
                listener.missed();
            }
        });
    }

    /** Notes the importers that new settings affect; see {@link DependencyCheck}. */
    void check(Principal caller, Coordinate file, FileSettings wanted, boolean force) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        new DependencyCheck(reads, file, force).checkSettings(wanted).ifPresent(RequestWarnings::addNote);
    }

    /** The settings before and after an update, and its revision. */
    public record Updated<T>(T before, T after, long revision) {}

    /** Replaces a file's settings. The edit runs again if another writer was faster. */
    public Updated<FileSettings> update(Principal caller, Coordinate file, UnaryOperator<FileSettings> edit) {
        Coordinate inDefault =
                new Coordinate(file.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, file.file());
        caller.require(inDefault, Verb.EDIT, Verb.RELEASE);
        String target = file.environment() + "/" + file.application() + "/" + file.file();
        Bytes key = FileSettings.key(file.environment(), file.application(), file.file());
        return transactions.run(view -> {
            EditedValue<FileSettings> stored = EditedValue.read(view, key, FileSettings::decode, FileSettings.NONE);
            FileSettings next = edit.apply(stored.get());
            String detail = SettingsDiff.describe(SettingsJson.toResponse(stored.get()), SettingsJson.toResponse(next));
            long revision = stored.commit(
                    requireAllowed(caller, inDefault, next),
                    List.of(
                            Operation.Put.of(key, next.encode()),
                            audit.record(caller.name(), "file.settings", target, detail)));
            return new Updated<>(stored.get(), next, revision);
        });
    }

    /** Fails unless the caller may store these settings now. Returns the conditions under which that holds. */
    public List<Compare> requireAllowed(Principal caller, Coordinate file, FileSettings settings) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        String name = file.file();
        settings.formatOf(name).requireAllowedFor(name);
        return caller.rights().allows(Verb.ADMIN, file.environment(), "", "") ? List.of() : admit(file, settings);
    }

    public EnvironmentSettings environment(Principal caller, String environment) {
        caller.require(List.of(Verb.READ), environment, "", "");
        return reads.one(EnvironmentSettings.key(environment), ReadLevel.LINEARIZABLE)
                .map(each -> EnvironmentSettings.decode(each.value()))
                .orElse(EnvironmentSettings.NONE);
    }

    /** Replaces an environment's settings. The edit runs again if another writer was faster. */
    public Updated<EnvironmentSettings> updateEnvironment(
            Principal caller, String environment, UnaryOperator<EnvironmentSettings> edit) {
        caller.require(List.of(Verb.ADMIN), environment, "", "");
        Bytes key = EnvironmentSettings.key(environment);
        return transactions.run(view -> {
            EditedValue<EnvironmentSettings> stored =
                    EditedValue.read(view, key, EnvironmentSettings::decode, EnvironmentSettings.NONE);
            EnvironmentSettings next = edit.apply(stored.get());
            List<String> relaxed = stored.get().listRelaxedBy(next, audit.millis());
            List<Operation> writes = new ArrayList<>();
            writes.add(Operation.Put.of(key, next.encode()));
            if (!relaxed.isEmpty()) writes.add(new RelaxedRules(environment, caller.name(), relaxed).raise());
            String detail = SettingsDiff.describe(SettingsJson.toResponse(stored.get()), SettingsJson.toResponse(next));
            writes.add(audit.record(caller.name(), "environment.settings", environment, detail));
            return new Updated<>(stored.get(), next, stored.commit(List.of(), writes));
        });
    }

    long nowMillis() {
        return audit.millis();
    }

    /** Returns the compares that hold while the gate's decision does. */
    private List<Compare> admit(Coordinate file, FileSettings wanted) {
        List<KeyValue> pointers =
                reads.range(FileKeys.pointers(file.environment(), file.application()), ReadLevel.LINEARIZABLE);
        return transactions.run(
                view -> admit(FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file), wanted, pointers));
    }

    private List<Compare> admit(FileSnapshot snapshot, FileSettings wanted, List<KeyValue> pointers) {
        Coordinate file = snapshot.file();
        boolean nameIsTaken = snapshot.settings().shared() != wanted.shared() && publicFiles.isNameTaken(file);
        boolean concernsReaders = new SettingsEdit(snapshot.settings(), wanted).needsApproval();
        RequiredApprovals required = RequiredApprovals.find(
                snapshot.allRules(),
                List.of(file.application()),
                () -> concernsReaders ? List.of(ChangedFile.ofSettings(snapshot)) : List.of());
        boolean needsApproval = concernsReaders && required.count() > 0;
        if (pointers.stream().anyMatch(SettingsService::isCurrentPolicy))
            SettingsGate.admitSettingsUnderPolicies(snapshot, wanted);
        boolean released = pointers.stream()
                .anyMatch(each -> FileKeys.parse(each.key()).file().file().equals(file.file()));
        boolean hasContent = !released && needsApproval ? isSubmitted(file) : released;
        SettingsGate.admitSettings(snapshot, wanted, required, hasContent, nameIsTaken, audit.millis());
        List<Compare> compares = new ArrayList<>(snapshot.unchanged());
        if (needsApproval && !hasContent) compares.add(noChangeModifiedSince(snapshot));
        return compares;
    }

    private static boolean isCurrentPolicy(KeyValue pointer) {
        return PolicyTexts.isPolicy(FileKeys.parse(pointer.key()).file())
                && !Pointer.decode(pointer).isDeleted();
    }

    /** Keeps a change from being submitted, and then reviewed, between the check and the write. */
    private static Compare noChangeModifiedSince(FileSnapshot snapshot) {
        return new Compare(
                Change.all(snapshot.file().environment()),
                Compare.Target.MOD_REVISION,
                Compare.Relation.LESS,
                snapshot.view().revision() + 1,
                Bytes.EMPTY);
    }

    /** Returns whether a submitted change has the file in any overlay. The change may have been released just now. */
    private boolean isSubmitted(Coordinate file) {
        AtomicBoolean found = new AtomicBoolean();
        reads.each(Change.all(file.environment()), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, stored -> {
            Change change = Change.decode(stored.value());
            if (change.state() == ChangeState.DRAFT || change.state() == ChangeState.REJECTED) return;
            for (ChangeEdit edit : change.edits())
                if (edit.application().equals(file.application()) && edit.file().equals(file.file())) found.set(true);
        });
        return found.get();
    }
}
