package dev.attune.services.write.stops;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.write.plan.ResolvedEdit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stopped edits for which Attune is responsible, and no person. An {@link Intent} lifts them. Blocks. */
public final class OwnStops {

    private OwnStops() {}

    /** Returns the operations that end the stops whose edits an intended write repeats in full. */
    public static List<Operation> planLift(ResolvedEdit edit) {
        FileSnapshot file = edit.snapshot();
        if (!edit.edit().changesValuesForAll()) return List.of();
        return list(file.view(), file.file())
                .filter(stop ->
                        !compare(file, stop, readCurrent(file), edit.bytes()).isEmpty())
                .filter(stop -> compare(file, stop, edit.bytes(), readStopped(file, stop))
                        .isEmpty())
                .<Operation>map(stop -> Operation.Delete.of(stop.key()))
                .toList();
    }

    /** Ends the stop that the automatic undo of a release has left in a file which probably had no part in the harm. */
    public static void forgetUndo(KeyspaceClient store, Coordinate file, long release) {
        for (KeyValue each : store.range(StoppedWrite.of(file), ReadLevel.LINEARIZABLE)) {
            StoppedWrite stop = Records.read(each.value(), StoppedWrite.class);
            if (stop.kind() == StoppedWrite.Kind.UNDO && stop.after() == release && Intent.DECLARED.lifts(stop))
                store.run(new Operation.Txn(
                        List.of(Compare.modRevisionIs(each.key(), each.modRevision())),
                        List.of(Operation.Delete.of(each.key())),
                        List.of()));
        }
    }

    /** Returns the files of a rollout that some applications own or import; all files if that selects none. */
    static List<FileMove> selectUsed(StoreView view, RolloutRecord rollout, Set<String> applications) {
        List<FileMove> all = rollout.plan().files();
        if (all.size() == 1 || applications.isEmpty()) return all;
        ImportGraph graph = new ImportGraph(view, rollout.environment());
        Set<Coordinate> imported = new HashSet<>();
        for (String each : applications)
            imported.addAll(
                    graph.findReadBy(each, (file, pointer) -> pointer.served()).keySet());
        List<FileMove> used = all.stream()
                .filter(each -> applications.contains(each.file().application()) || imported.contains(each.file()))
                .toList();
        return used.isEmpty() ? all : used;
    }

    private static Stream<StoppedWrite> list(StoreView view, Coordinate file) {
        return view.range(StoppedWrite.of(file)).stream()
                .map(each -> Records.read(each.value(), StoppedWrite.class))
                .filter(Intent.DECLARED::lifts);
    }

    private static List<RepeatedParts.Entry> compare(
            FileSnapshot file, StoppedWrite stop, @Nullable Bytes current, @Nullable Bytes next) {
        return StoppedEdits.compare(
                file.view(),
                stop,
                new EditProtection.Candidate(file.file(), file.format(), current, next, SecretAliases.NONE));
    }

    private static @Nullable Bytes readCurrent(FileSnapshot file) {
        return file.current() == 0 ? null : file.readCurrentContent();
    }

    private static @Nullable Bytes readStopped(FileSnapshot file, StoppedWrite stop) {
        return StoppedWrite.readRelease(file.view(), file.file(), stop.after())
                .map(each -> each.release().text())
                .orElse(null);
    }
}
