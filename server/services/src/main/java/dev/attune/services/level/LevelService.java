package dev.attune.services.level;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.cluster.LevelInfo;
import dev.attune.api.cluster.LevelPreview;
import dev.attune.config.release.Lookup;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.audit.Audit;
import dev.attune.services.auth.TokenService;
import dev.attune.services.cluster.StoredLevel;
import dev.attune.services.files.FileListing;
import dev.attune.services.files.FileService;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.pipeline.EditProtection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads, previews and sets the cluster's {@link CompatibilityLevel}. Thread-safe; the methods block. */
public final class LevelService {
    private static final int NEWEST = CompatibilityLevel.NEWEST.number();

    private final KeyspaceClient store;
    private final FileService files;
    private final TokenService tokens;
    private final Audit audit;

    public LevelService(KeyspaceClient store, FileService files, TokenService tokens, Audit audit) {
        this.store = store;
        this.files = files;
        this.tokens = tokens;
        this.audit = audit;
    }

    /** Returns the level in this node's state, so that it needs no majority. */
    public LevelInfo read(Principal caller) {
        caller.require(Permission.KNOWN);
        return new LevelInfo(store.compatibilityLevel().number(), NEWEST);
    }

    /** Returns what the higher levels would change. Reads the current release of every file. */
    public LevelPreview preview(Principal caller) {
        caller.require(Permission.ADMIN);
        CompatibilityLevel level = readLatest();
        if (level.number() >= NEWEST) return new LevelPreview(level.number(), NEWEST, List.of());
        LevelImpact impact =
                new LevelImpact(level.listAddedBy(CompatibilityLevel.NEWEST), tokens.listPermissions(caller));
        for (String environment : files.environments(caller, ReadLevel.STALE).names())
            for (String application :
                    files.applications(caller, environment, ReadLevel.STALE).names())
                for (FileListing.Entry each : files.list(caller, environment, application, ReadLevel.STALE)
                        .files()) if (!each.pointer().isDeleted()) inspect(caller, each.file(), impact);
        for (String environment : files.environments(caller, ReadLevel.STALE).names())
            new EditProtection(store, environment, ReadLevel.STALE, caller.rights())
                    .listStoppedFiles()
                    .forEach(file -> impact.add(CompatibilityLevel.Behavior.STOPPED_EDITS_STAY, file.toString()));
        return new LevelPreview(level.number(), NEWEST, impact.describe());
    }

    private CompatibilityLevel readLatest() {
        return StoredLevel.read(range -> store.range(range, ReadLevel.LINEARIZABLE));
    }

    private Optional<FileSchema> findSchema(Coordinate file) {
        return new Transactions(store).read(ReadLevel.STALE, view -> {
            FileSnapshot snapshot = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file);
            String name = snapshot.settings().schema();
            if (name.isEmpty()) return Optional.empty();
            return Lookup.order(file.cluster(), "").stream()
                    .map(overlay ->
                            snapshot.readOther(new Coordinate(file.environment(), file.application(), overlay, name)))
                    .filter(each -> each.current() > 0)
                    .findFirst()
                    .map(each -> FileSchema.of(each.parse(each.readRelease(each.current()))));
        });
    }

    private void inspect(Principal caller, Coordinate file, LevelImpact impact) {
        try {
            impact.inspect(file, files.read(caller, file, ReadLevel.STALE), () -> findSchema(file));
        } catch (AttuneException e) {
            // A file may be deleted meanwhile, or have only canary releases.
            if (e.code() != ErrorCode.NOT_FOUND) throw e;
        }
    }

    /**
     * Sets a higher or a lower level. Raising it rules out a downgrade permanently, because the data that a level leads
     * to outlasts it. Fails with {@code FAILED_PRECONDITION} while a node has a version without that level.
     */
    public LevelInfo set(Principal caller, int level) {
        caller.require(Permission.ADMIN);
        if (level < 0 || level > NEWEST)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "level: " + level + " (expected: 0.." + NEWEST + ")");
        store.requireFeature(
                switch (level) {
                    case 0, 1, 2 -> ClusterFeature.COMPATIBILITY_LEVEL;
                    case 3 -> ClusterFeature.THIRD_LEVEL;
                    case 4 -> ClusterFeature.FOURTH_LEVEL;
                    case 5 -> ClusterFeature.FIFTH_LEVEL;
                    default -> ClusterFeature.SIXTH_LEVEL;
                });

        List<Operation> writes = new ArrayList<>();
        writes.add(StoredLevel.put(new CompatibilityLevel(level)));
        StoredLevel.ruleOutDowngrade(range -> store.range(range, ReadLevel.LINEARIZABLE), level)
                .ifPresent(writes::add);
        writes.add(audit.record(caller.name(), "cluster.level", "", "level " + level));
        store.run(new Operation.Txn(List.of(), writes, List.of()));
        return new LevelInfo(level, NEWEST);
    }
}
