package dev.attune.workflows.catalog;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.catalog.CatalogInfo;
import dev.attune.api.catalog.CatalogRequest;
import dev.attune.api.catalog.CatalogSettings;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.http.Preconditions;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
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
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.catalog.EnvironmentNames;
import dev.attune.services.files.read.FileService;
import dev.attune.services.write.edits.ReusedNames;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Manages environments and applications. An empty application stands for the environment itself. Thread-safe; blocks. */
public final class CatalogService {
    private static final ReadLevel NOW = ReadLevel.LINEARIZABLE;

    private final KeyspaceClient store;
    private final FileService files;
    private final CatalogReader catalog;
    private final Audit audit;

    public CatalogService(KeyspaceClient store, FileService files, Audit audit) {
        this.store = store;
        this.files = files;
        this.catalog = new CatalogReader(store);
        this.audit = audit;
    }

    /** Fails with {@code NOT_FOUND} if the name does not exist. */
    public CatalogInfo describe(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        requireExists(environment, application);
        Optional<KeyValue> stored = store.one(CatalogEntry.key(environment, application), NOW);
        int visible = catalog.countFiles(
                environment, application, NOW, file -> caller.rights().allows(Verb.READ, file));
        CatalogEntry entry = CatalogEntry.decode(stored.orElse(null));

        return new CatalogInfo(
                name(environment, application),
                entry.description(),
                entry.owner(),
                entry.strict(),
                visible,
                EditedValue.tagOf(entry));
    }

    /** Creates a name or updates its description. The environment of an application must exist. */
    public CatalogInfo put(Principal caller, String environment, String application, CatalogRequest request) {
        caller.require(List.of(Verb.ADMIN), environment, application, "");
        if (!application.isEmpty() && request.strict() != null)
            throw FileRequests.invalid("strict: given for an application (expected: only for an environment)");
        Bytes key = CatalogEntry.key(environment, application);
        if (!application.isEmpty()) catalog.require(environment, "", NOW);
        new Transactions(store).run(view -> {
            EnvironmentNames.checkCreation(view, environment);
            ReusedNames names = new ReusedNames(view, audit.millis());
            names.refuseDeleted(environment, application);
            names.check(environment, application);
            Optional<KeyValue> stored = view.get(key);
            CatalogEntry old = CatalogEntry.decode(stored.orElse(null));
            Preconditions.require(catalog.exists(environment, application, NOW) ? EditedValue.tagOf(old) : null);
            CatalogEntry entry = FileRequests.checked(() -> new CatalogEntry(
                    Objects.requireNonNullElse(request.description(), old.description()),
                    Objects.requireNonNullElse(request.owner(), old.owner()),
                    Objects.requireNonNullElse(request.strict(), old.strict()),
                    false));
            return view.commit(
                    List.of(Compare.modRevisionIs(
                            key, stored.map(KeyValue::modRevision).orElse(0L))),
                    List.of(
                            Operation.Put.of(key, Records.write(entry)),
                            audit.record(
                                    caller.name(),
                                    kind(application) + ".put",
                                    name(environment, application),
                                    stored.isEmpty() && !entry.strict() ? "" : SettingsDiff.describe(old, entry))));
        });
        return describe(caller, environment, application);
    }

    /** Deletes a name, and with an environment its applications. Releases and settings stay. Fails with {@code FAILED_PRECONDITION} while it has files. */
    public void delete(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.ADMIN), environment, application, "");
        if (!wasUsedAgain(environment, application)) requireExists(environment, application);
        int count = catalog.countFiles(environment, application, NOW, file -> true);
        if (count > 0)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    name(environment, application)
                            + " still has files (expected: delete them first, as attune "
                            + kind(application) + " delete --with-files does)");
        List<String> below = application.isEmpty()
                ? files.applications(caller, environment, NOW).names()
                : List.<String>of();
        below.forEach(each -> markDeleted(caller, environment, each));
        markDeleted(caller, environment, application);
    }

    public CatalogSettings readSettings(Principal caller) {
        caller.require(Permission.KNOWN);
        Optional<KeyValue> stored = store.one(CatalogEntry.ROOT, NOW);
        return new CatalogSettings(CatalogEntry.decode(stored.orElse(null)).strict());
    }

    public CatalogSettings putSettings(Principal caller, CatalogSettings settings) {
        caller.require(Permission.ADMIN);
        new Transactions(store)
                .run(view -> EditedValue.read(
                                view,
                                CatalogEntry.ROOT,
                                stored -> new CatalogSettings(
                                        Records.read(stored, CatalogEntry.class).strict()),
                                new CatalogSettings(false))
                        .commit(
                                Operation.Put.of(
                                        CatalogEntry.ROOT,
                                        Records.write(new CatalogEntry("", "", settings.strict(), false))),
                                audit.record(
                                        caller.name(),
                                        "catalog.settings",
                                        "environments",
                                        "strict: " + settings.strict())));
        return settings;
    }

    private void markDeleted(Principal caller, String environment, String application) {
        List<Operation> writes = List.of(
                Operation.Put.of(
                        CatalogEntry.key(environment, application),
                        Records.write(new CatalogEntry("", "", false, true, caller.name()))),
                audit.record(caller.name(), kind(application) + ".delete", name(environment, application), ""));
        store.runWithoutListLimit(new Operation.Txn(List.of(), writes, List.of()));
    }

    /** A name that a write brought back keeps its mark, so it is hidden again as soon as its last file is deleted. */
    private boolean wasUsedAgain(String environment, String application) {
        KeyRange range = application.isEmpty()
                ? FileKeys.ofEnvironment(environment)
                : FileKeys.ofApplication(environment, application);
        return store.one(CatalogEntry.key(environment, application), NOW)
                .filter(entry -> CatalogEntry.decode(entry).deleted()
                        && store.findLastChanges(List.of(range), store.readRevision(ReadLevel.STALE))
                                        .get(0)
                                > entry.modRevision())
                .isPresent();
    }

    private void requireExists(String environment, String application) {
        boolean exists = catalog.exists(environment, application, NOW);
        if (!exists)
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "There is no " + kind(application) + " " + name(environment, application) + ".");
    }

    static String kind(String application) {
        return application.isEmpty() ? "environment" : "application";
    }

    static String name(String environment, String application) {
        return application.isEmpty() ? environment : environment + "/" + application;
    }
}
