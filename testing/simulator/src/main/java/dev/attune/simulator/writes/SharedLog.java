package dev.attune.simulator.writes;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.rollout.coordinate.PointerMove;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.reach.WriteMarker;
import dev.attune.simulator.writes.SimFile.Head;
import dev.attune.simulator.writes.SimFile.Release;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.InMemoryRevisionStore;
import dev.attune.store.Store;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchHub;
import dev.attune.store.WatchSpec;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The committed state, and the transactions that change it. Rollouts are in a real store. Each node learns of an entry after its own delay. */
final class SharedLog {
    private final WriteWorld world;
    private final Store store = Store.open(new InMemoryRevisionStore());
    private final WatchHub hub = new WatchHub(store);
    private final List<Event> events = new ArrayList<>();
    private final ActiveRollouts rollouts = new ActiveRollouts();
    private final Map<SimFile, Head> heads = new EnumMap<>(SimFile.class);
    private final List<Release> releases = new ArrayList<>();
    private final Set<String> undone = new HashSet<>();
    private final Map<Long, RolloutPlan> openWrites = new TreeMap<>();
    // By the id of the write.
    private final Map<String, Rollout> ended = new HashMap<>();
    private long revision;

    /** The changes of rollouts' keys in one transaction, and the files after it. */
    record Entry(long revision, List<Event> events, Map<SimFile, Head> heads) {}

    SharedLog(WriteWorld world) {
        this.world = world;
        hub.open(WatchSpec.of(KeyRange.all(), 1), message -> {
            if (message instanceof WatchEvents found) events.addAll(found.events());
            return true;
        });
    }

    /** Returns everything so far as one entry. */
    Entry snapshot() {
        return toEntry(0);
    }

    private Entry toEntry(int firstEvent) {
        return new Entry(revision, List.copyOf(events.subList(firstEvent, events.size())), new EnumMap<>(heads));
    }

    long revision() {
        return revision;
    }

    Head head(SimFile file) {
        return Objects.requireNonNull(heads.get(file));
    }

    ActiveRollouts rollouts() {
        return rollouts;
    }

    List<Long> listOpenWrites() {
        return List.copyOf(openWrites.keySet());
    }

    Optional<Rollout> findEnded(String write) {
        return Optional.ofNullable(ended.get(write));
    }

    Release planRelease(Release base, String write, Map<String, String> edit) {
        Map<String, String> values = new TreeMap<>(base.values());
        values.putAll(edit);
        return new Release(
                base.file(),
                releases.stream().filter(each -> each.file() == base.file()).count() + 1,
                write,
                values);
    }

    /** Makes a release current without a lock. */
    void publish(Release release) {
        releases.add(release);
        move(release, release, 0);
        append(events.size());
    }

    /** Makes a release current, and locks its file until the write has ended. */
    void open(Release release, long number, RolloutPlan plan) {
        releases.add(release);
        openWrites.put(number, plan);
        move(release, head(release.file()).stable(), number);
        append(events.size());
    }

    /** Confirms an open write or rolls it back. Returns false if a rollout has taken it over. */
    boolean close(long number, boolean confirmed) {
        RolloutPlan plan = openWrites.remove(number);
        if (plan == null) return false;
        Head head = head(findFile(plan));
        if (!confirmed) undone.add(plan.message());
        move(confirmed ? head.stable() : head.former(), head.former(), 0);
        append(events.size());
        return true;
    }

    /** Passes a write on to a rollout, unless it is no longer open. */
    void handOver(long number) {
        handOver(number, UnaryOperator.identity());
    }

    void handOver(long number, UnaryOperator<RolloutRecord> narrow) {
        RolloutPlan plan = openWrites.remove(number);
        if (plan == null) return;
        Head head = head(findFile(plan));
        RolloutRecord record =
                narrow.apply(RolloutRecord.created(world.nextNumber(), plan, Phase.PENDING, world.now()));
        run(toTxn(record), () -> move(head.stable(), head.former(), record.number()));
    }

    /** Publishes an urgent write, and ends the rollout that has locked its file. */
    void replace(Release release) {
        Rollout rollout = Objects.requireNonNull(rollouts.find(
                new RolloutId(SimFile.ENVIRONMENT, head(release.file()).lock())));
        RolloutRecord last = rollout.record().movedTo(Phase.ROLLED_BACK, "an urgent write replaced it", world.now());
        world.mark(WriteMarker.REPLACED_BY_URGENT_WRITE);
        run(toTxn(last), () -> {
            releases.add(release);
            move(release, release, 0);
            end(rollout, last);
        });
    }

    /** Carries out a step of the coordinator, unless the rollout has changed since it was read. */
    void execute(Rollout rollout, Transition transition) {
        if (transition instanceof Transition.Mark mark) {
            for (Operation.Txn each : mark.txns(rollout, Transition.CHANGES_MAX)) run(each, () -> {});
            return;
        }
        Transition.Move step = (Transition.Move) transition;
        run(step.txn(rollout, List.of()), () -> {
            world.note(
                    "rollout " + step.next().number(),
                    step.next().plan().message() + " " + step.next().phase());
            Head head = head(findFile(step.next().plan()));
            for (PointerMove each : step.pointers())
                move(
                        each.stable() == head.stable().number() ? head.stable() : head.former(),
                        head.former(),
                        each.rollout());
            if (step.next().phase().isEnd()) end(rollout, step.next());
        });
    }

    /** Returns whether the transaction has succeeded. Only then are the files changed, in the same entry. */
    boolean run(Operation.Txn txn, Runnable changeFiles) {
        int firstEvent = events.size();
        CommandResult result = store.apply(store.appliedIndex() + 1, new Command.Mutate(null, txn));
        store.commit();
        if (!(result.result() instanceof OperationResult.Txn done && done.succeeded())) return false;
        while (hub.advance()) {
            // Until the watch has all events.
        }
        changeFiles.run();
        append(firstEvent);
        return true;
    }

    WriteHistory.FinalFile describe(SimFile file) {
        var listed = releases.stream()
                .filter(each -> each.file() == file)
                .map(each -> new WriteHistory.ListedRelease(
                        each.number(), each.write(), each.values(), !undone.contains(each.write())))
                .toList();
        return new WriteHistory.FinalFile(
                file.name(),
                file.readers(),
                listed,
                head(file).stable().values(),
                head(file).lock() != 0);
    }

    static SimFile findFile(RolloutPlan plan) {
        return SimFile.valueOf(plan.files().get(0).file().file());
    }

    private void end(Rollout rollout, RolloutRecord last) {
        ended.put(last.plan().message(), new Rollout(last, store.revision(), rollout.targets()));
        if (last.phase().isFailure()) undone.add(last.plan().message());
    }

    private static Operation.Txn toTxn(RolloutRecord record) {
        Bytes key = RolloutKeys.record(record.environment(), record.number());
        return new Operation.Txn(
                List.of(), List.of(Operation.Put.of(key, RolloutRecordCodec.encode(record))), List.of());
    }

    private void move(Release stable, Release former, long lock) {
        heads.compute(
                stable.file(),
                (file, last) -> new Head(
                        stable,
                        former,
                        lock,
                        last != null && last.stable().equals(stable) ? last.switchRevision() : revision + 1));
        world.trace.note(stable.file().name(), stable.write(), stable.number(), lock);
    }

    private void append(int firstEvent) {
        revision++;
        Entry entry = toEntry(firstEvent);
        entry.events().forEach(rollouts::changed);
        world.nodes.forEach(each -> each.replicate(entry));
    }
}
