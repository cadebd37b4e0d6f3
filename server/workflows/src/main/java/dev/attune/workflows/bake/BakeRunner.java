package dev.attune.workflows.bake;

import dev.attune.config.audit.WriteResult;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.settings.BakeSettings;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.health.bake.Bake;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.BakeRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.services.instances.bake.OpenHarm;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.services.node.autopilot.TuningSteps;
import dev.attune.workflows.history.TracedWrite;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteFeed;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives every write a bake time in each application that uses it and reports metrics or logs. It runs on the leader. The next leader continues
 * from the findings and the {@link BakeCheckpoint}s. Not thread-safe; blocks.
 */
public final class BakeRunner {
    private static final int OPEN_WRITES_MAX = 1_000;
    private static final int WRITES_PER_TRANSACTION = 40;

    private final KeyspaceClient store;
    private final TrafficSource traffic;
    private final WriteFeed feed;
    private final Clock clock;
    private final BakeContext context;
    private final StoredReferences references;
    private final Map<InstanceScope, ApplicationBake> bakes = new LinkedHashMap<>();
    private final List<OpenWrite> inProgress = new ArrayList<>();
    // The writes of applications whose past is still being read from Prometheus, oldest first.
    private final List<WaitingWrite> waiting = new ArrayList<>();
    // What a round fails to store waits for the next one.
    private final Map<Bytes, Operation> unstored = new LinkedHashMap<>();
    // The undone writes that an application has cleared, and whose edits may still be stopped.
    private final List<TracedWrite> cleared = new ArrayList<>();
    private long leadingSinceMillis = Long.MAX_VALUE;
    private long inheritedRevision;

    private record OpenWrite(TracedWrite write, List<InstanceScope> users, boolean isOnCanary) {}

    private record WaitingWrite(TracedWrite write, List<InstanceScope> users) {}

    public BakeRunner(
            KeyspaceClient store,
            TrafficSource traffic,
            WriteFeed feed,
            UndoService undo,
            TuningSteps tuning,
            Clock clock) {
        this.store = store;
        this.traffic = traffic;
        this.feed = feed;
        this.clock = clock;
        this.context = new BakeContext(
                traffic,
                new AutomaticUndo(undo, tuning),
                put -> unstored.put(put.key(), put),
                key -> unstored.put(key, Operation.Delete.of(key)),
                cleared::add);
        this.references = new StoredReferences(context);
    }

    /** Must be called about once a second. */
    public void runRound() {
        long since = traffic.sinceMillis();
        if (since == Long.MAX_VALUE) return;
        if (since != leadingSinceMillis) {
            new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> takeOver(view, clock.millis()));
            leadingSinceMillis = since;
        }

        new Transactions(store).read(ReadLevel.STALE, view -> followWrites(view, clock.millis()));
        bakes.keySet().forEach(each -> traffic.follow(each, clock.millis()));
        List<RuntimeException> failures = new ArrayList<>();
        Set<InstanceScope> connected = new HashSet<>(traffic.listConnected());
        // All undos come first, because a shared file is the suspect of several reports.
        forEachBake(
                (each, view) -> each.getValue().check(view, connected.contains(each.getKey()), clock.millis()),
                failures);
        forEachBake((each, view) -> each.getValue().publish(view, clock.millis()), failures);
        bakes.values().removeIf(ApplicationBake::isOver);
        flush();
        for (TracedWrite each : cleared)
            new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> AutomaticUndo.liftStops(view, each));
        cleared.clear();
        if (!failures.isEmpty()) throw failures.get(0);
    }

    /** Gives each application a new view. One that fails must not hide the harm to another. */
    private void forEachBake(
            BiConsumer<Map.Entry<InstanceScope, ApplicationBake>, StoreView> step, List<RuntimeException> failures) {
        for (Map.Entry<InstanceScope, ApplicationBake> each : bakes.entrySet()) {
            try {
                new Transactions(store).read(ReadLevel.STALE, view -> {
                    step.accept(each, view);
                    return each;
                });
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
    }

    /** Continues what the previous leader has stored, and returns the revision that it has read. */
    private long takeOver(StoreView view, long nowMillis) {
        bakes.clear();
        inProgress.clear();
        waiting.clear();
        unstored.clear();
        Map<InstanceScope, BakeCheckpoint> checkpoints = new LinkedHashMap<>();
        for (KeyValue each : view.range(BakeCheckpoint.ALL))
            checkpoints.put(InstanceScope.parse(each.key()), BakeCheckpoint.decode(each));
        inheritedRevision = view.revision();
        references.inherit(checkpoints, nowMillis);

        SortedMap<Long, List<InstanceScope>> usersByWrite = new TreeMap<>();
        checkpoints.forEach((application, each) -> {
            if (!each.writes().isEmpty())
                bakes.put(application, ApplicationBake.resume(application, context, each, nowMillis));
            each.writes()
                    .forEach(write -> usersByWrite
                            .computeIfAbsent(write, none -> new ArrayList<>())
                            .add(application));
        });
        for (HarmReport open : OpenHarm.list(store, HarmReport.ALL, ReadLevel.STALE)) {
            List<TracedWrite> suspects = open.suspects().stream()
                    .flatMap(each -> feed.find(view, open.environment(), each.write()).stream())
                    .toList();
            findBake(new InstanceScope(open.environment(), open.application()), nowMillis, nowMillis)
                    .adopt(open, suspects, nowMillis);
        }
        usersByWrite.forEach((revision, users) -> feed.find(view, users.get(0).environment(), revision)
                .ifPresent(write -> add(view, write, users, nowMillis)));
        bakes.values().removeIf(ApplicationBake::isOver);
        for (InstanceScope each : checkpoints.keySet())
            if (!bakes.containsKey(each) && references.find(each) == null)
                context.delete().accept(BakeCheckpoint.key(each));
        // The previous leader may not have seen its last writes.
        feed.skipTo(checkpoints.isEmpty() ? inheritedRevision : 0);
        return inheritedRevision;
    }

    /** Passes new writes and outcomes to the applications, and returns the revision up to which it has read. */
    private long followWrites(StoreView view, long nowMillis) {
        for (ListIterator<OpenWrite> open = inProgress.listIterator(); open.hasNext(); ) {
            OpenWrite each = open.next();
            WriteResult result = each.write.readResult(view);
            boolean goesOn = result.outcome() == WriteResult.Outcome.IN_PROGRESS;
            if (goesOn && (!each.isOnCanary || each.write.isOnCanary(view))) continue;
            update(view, each.write, each.users, result, nowMillis);
            if (goesOn) open.set(new OpenWrite(each.write, each.users, false));
            else open.remove();
        }

        Map<String, List<InstanceScope>> followed = listFollowed(view, nowMillis);
        if (followed.isEmpty()) feed.skipTo(store.readRevision(ReadLevel.STALE));
        else {
            Map<String, FileUsers> users = new HashMap<>();
            for (TracedWrite write : feed.readNew(view, followed.keySet(), nowMillis)) {
                FileUsers known = users.computeIfAbsent(write.environment(), name -> new FileUsers(view, name));
                waiting.add(new WaitingWrite(
                        write,
                        followed.getOrDefault(write.environment(), List.of()).stream()
                                .filter(each -> write.files().stream()
                                        .anyMatch(edit -> known.uses(each.application(), edit.file())))
                                .toList()));
            }
        }
        addWaiting(view, nowMillis);
        return view.revision();
    }

    /** A bake time takes its reference when it begins, so the past must be there by then. */
    private void addWaiting(StoreView view, long nowMillis) {
        Map<InstanceScope, Boolean> hasPast = new HashMap<>();
        for (ListIterator<WaitingWrite> all = waiting.listIterator(); all.hasNext(); ) {
            WaitingWrite each = all.next();
            Map<Boolean, List<InstanceScope>> users = each.users.stream()
                    .collect(Collectors.partitioningBy(user -> waiting.size() > OPEN_WRITES_MAX
                            || hasPast.computeIfAbsent(user, absent -> traffic.follow(user, nowMillis))));
            List<InstanceScope> rest = users.getOrDefault(false, List.of());
            if (rest.isEmpty()) all.remove();
            else all.set(new WaitingWrite(each.write, rest));
            add(view, each.write, users.getOrDefault(true, List.of()), nowMillis);
        }
    }

    /** Returns the applications whose writes get a bake time, by environment. Deaths are reported anyway, and count here for the undo. */
    private Map<String, List<InstanceScope>> listFollowed(StoreView view, long nowMillis) {
        Map<String, EnvironmentSettings> settings = new HashMap<>();
        Function<InstanceScope, EnvironmentSettings> settingsOf =
                each -> settings.computeIfAbsent(each.environment(), name -> RuleChecker.readSettings(view, name));
        Predicate<InstanceScope> hasBakeTime =
                each -> settingsOf.apply(each).bakeOrDefault().seconds() > 0;
        Predicate<InstanceScope> undoes = each -> settingsOf.apply(each).undoesHarm();
        List<InstanceScope> reporting = traffic.listReporting(nowMillis);
        references.refresh(
                reporting.stream()
                        .filter(undoes)
                        .filter(each ->
                                !bakes.containsKey(each) || !bakes.get(each).hasReference())
                        .toList(),
                nowMillis);
        return Stream.of(
                        reporting.stream().filter(hasBakeTime),
                        references.listExpected(nowMillis).stream().filter(hasBakeTime),
                        traffic.listConnected().stream()
                                .filter(undoes.or(hasBakeTime.and(each -> traffic.isImported(each, nowMillis)))),
                        bakes.keySet().stream().filter(hasBakeTime))
                .flatMap(each -> each)
                .distinct()
                .collect(Collectors.groupingBy(InstanceScope::environment));
    }

    private void add(StoreView view, TracedWrite write, List<InstanceScope> candidates, long nowMillis) {
        if (candidates.isEmpty()) return;
        WriteResult result = write.readResult(view);
        List<InstanceScope> users = candidates.stream()
                .filter(each ->
                        write.revision() > inheritedRevision || isUnfinished(view, write, result, each, nowMillis))
                .toList();
        if (users.isEmpty()) return;
        if (result.outcome() == WriteResult.Outcome.IN_PROGRESS) {
            if (inProgress.size() == OPEN_WRITES_MAX) return;
            inProgress.add(new OpenWrite(write, users, write.isOnCanary(view)));
        }
        update(view, write, users, result, nowMillis);
    }

    /** Returns whether a write from the time of an earlier leader still needs its bake time in an application. */
    private boolean isUnfinished(
            StoreView view, TracedWrite write, WriteResult result, InstanceScope application, long nowMillis) {
        ApplicationBake bake = bakes.get(application);
        if (bake != null && bake.concerns(write)) return false;
        if (result.outcome() == WriteResult.Outcome.IN_PROGRESS) return true;
        long ageMillis = nowMillis - Math.max(write.timeMillis(), result.timeMillis());
        return view.get(BakeRecord.key(write.revision(), application.application()))
                .map(stored -> BakeRecord.decode(stored).isBaking(nowMillis))
                .orElse(ageMillis < traffic.steps().times(Bake.CONTINUED_STEPS));
    }

    private void update(
            StoreView view, TracedWrite write, List<InstanceScope> users, WriteResult result, long nowMillis) {
        BakeSettings settings =
                RuleChecker.readSettings(view, write.environment()).bakeOrDefault();
        for (InstanceScope each : users)
            // A tuning step has its policy's guards, and matters here only beside a write.
            if (!write.isTuningStep() || bakes.containsKey(each))
                findBake(each, write.timeMillis(), nowMillis).update(view, write, result, settings, nowMillis);
    }

    private ApplicationBake findBake(InstanceScope application, long writeMillis, long nowMillis) {
        return bakes.computeIfAbsent(
                application,
                absent -> ApplicationBake.begin(
                        application, context, writeMillis, references.find(application), nowMillis));
    }

    private void flush() {
        while (!unstored.isEmpty()) {
            List<Bytes> keys =
                    unstored.keySet().stream().limit(WRITES_PER_TRANSACTION).toList();
            store.run(new Operation.Txn(
                    List.of(),
                    keys.stream()
                            .map(each -> Objects.requireNonNull(unstored.get(each)))
                            .toList(),
                    List.of()));
            keys.forEach(unstored::remove);
        }
    }
}
