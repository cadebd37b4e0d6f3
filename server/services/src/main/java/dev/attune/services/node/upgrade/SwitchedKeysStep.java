package dev.attune.services.node.upgrade;

import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.write.course.RequiredChecks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Names the keys of protected environments that earlier releases switched off without a test. They may be kill switches, which must not wait. */
public final class SwitchedKeysStep implements MigrationStep {
    private static final Bytes DONE = SystemKeys.of("cluster/switches-reported");
    private static final int RELEASES_MAX = 100;
    private static final int KEYS_MAX = 20;

    /** Returns the write that spares a new cluster this step. */
    public static Operation markDone() {
        return Operation.Put.of(DONE, Bytes.EMPTY);
    }

    @Override
    public void run(Migration migration) {
        KeyspaceClient store = migration.store();
        if (store.one(DONE, ReadLevel.LINEARIZABLE).isPresent()) return;
        for (KeyValue each : store.range(EnvironmentSettings.all(), ReadLevel.LINEARIZABLE))
            if (EnvironmentSettings.decode(each.value()).delivery().protect())
                report(migration, EnvironmentSettings.environmentOf(each.key()));
        store.run(new Operation.Txn(List.of(), List.of(markDone()), List.of()));
    }

    private static void report(Migration migration, String environment) {
        KeyspaceClient store = migration.store();
        for (Coordinate each : new Transactions(store)
                .read(ReadLevel.LINEARIZABLE, view -> ImportGraph.listApplications(view, FileKeys.all()))) {
            if (!each.environment().equals(environment)) continue;
            SortedSet<String> keys = new TreeSet<>();
            store.each(
                    FileKeys.pointers(environment, each.application()),
                    Integer.MAX_VALUE,
                    ReadLevel.STALE,
                    pointer -> addSwitched(store, pointer, keys));
            if (!keys.isEmpty()) migration.report(describe(environment, each.application(), keys));
        }
    }

    private static void addSwitched(KeyspaceClient store, KeyValue stored, SortedSet<String> keys) {
        Coordinate file = FileKeys.parse(stored.key()).file();
        Pointer pointer = Pointer.decode(stored);
        if (pointer.isDeleted() || file.file().equals(FlagFileValidator.FILE)) return;
        Map<String, String> earlier = new HashMap<>();
        long first = Math.max(1, pointer.latest() - RELEASES_MAX);
        store.each(
                FileKeys.releases(file, first, pointer.latest() + 1),
                Integer.MAX_VALUE,
                ReadLevel.STALE,
                release -> StoredRelease.decode(release)
                        .keys(file.file(), NodeLimits.parsing().forDelivery())
                        .forEach((key, value) -> {
                            String before = earlier.put(key, value);
                            if (before != null && RequiredChecks.isOff(value) && !RequiredChecks.isOff(before))
                                keys.add(key);
                        }));
    }

    private static UpgradeNote describe(String environment, String application, SortedSet<String> keys) {
        List<String> named = keys.stream().limit(KEYS_MAX).toList();
        return new UpgradeNote(
                ProblemScope.ofApplication(environment, application),
                "switches " + environment + "/" + application,
                "These keys of " + environment + "/" + application
                        + " were switched off without a test, and now wait for one like any other: "
                        + String.join(", ", named) + (keys.size() > KEYS_MAX ? ", …" : ""),
                "List those that must not wait, such as kill switches: attune environment settings " + environment
                        + named.stream()
                                .map(each -> " --untested-key '" + application + ":" + each.replace("'", "'\\''") + "'")
                                .collect(Collectors.joining()));
    }
}
