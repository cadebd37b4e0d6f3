package dev.attune.workflows.bake;

import dev.attune.config.audit.WriteResult;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.settings.BakeSettings;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.services.autopilot.TrafficSource;
import dev.attune.services.bake.HarmReport;
import dev.attune.services.bake.OpenHarm;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.rules.RuleChecker;
import dev.attune.workflows.history.TracedWrite;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteFeed;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives every write a bake time in each application that uses it and reports metrics or logs. It runs on the leader, and keeps its state in memory
 * like the metrics. A new leader continues only with the findings. Not thread-safe; blocks.
 */
public final class BakeRunner {
    private static final int OPEN_WRITES_MAX = 1_000;
    private static final int WRITES_PER_TRANSACTION = 40;

    private final KeyspaceClient store;
    private final TrafficSource traffic;
    private final WriteFeed feed;
    private final Clock clock;
    private final ApplicationBake.Services services;
    private final Map<InstanceScope, ApplicationBake> bakes = new LinkedHashMap<>();
    private final List<OpenWrite> inProgress = new ArrayList<>();
    // What a round fails to store waits for the next one.
    private final Map<Bytes, Operation> unstored = new LinkedHashMap<>();
    private long leadingSinceMillis = Long.MAX_VALUE;

    private record OpenWrite(TracedWrite write, List<InstanceScope> users) {}

    public BakeRunner(KeyspaceClient store, TrafficSource traffic, WriteFeed feed, UndoService undo, Clock clock) {
        this.store = store;
        this.traffic = traffic;
        this.feed = feed;
        this.clock = clock;
        this.services = new ApplicationBake.Services(
                traffic,
                new AutomaticUndo(undo),
                put -> unstored.put(put.key(), put),
                key -> unstored.put(key, Operation.Delete.of(key)));
    }

    /** Must be called about once a second. */
    public void runRound() {
        long since = traffic.sinceMillis();
        if (since == Long.MAX_VALUE) return;
        if (since != leadingSinceMillis) takeOver(since);

        new Transactions(store).read(ReadLevel.STALE, view -> followWrites(view, clock.millis()));
        List<RuntimeException> failures = new ArrayList<>();
        // All undos come first, because a shared file is the suspect of several reports.
        forEachBake((each, view) -> each.check(view, clock.millis()), failures);
        forEachBake((each, view) -> each.publish(view, clock.millis()), failures);
        bakes.values().removeIf(ApplicationBake::isOver);
        flush();
        if (!failures.isEmpty()) throw failures.get(0);
    }

    /** Gives each application a new view. One that fails must not hide the harm to another. */
    private void forEachBake(BiConsumer<ApplicationBake, StoreView> step, List<RuntimeException> failures) {
        for (ApplicationBake each : bakes.values()) {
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

    private void takeOver(long sinceMillis) {
        bakes.clear();
        inProgress.clear();
        unstored.clear();
        feed.skipTo(store.readRevision(ReadLevel.LINEARIZABLE));
        for (HarmReport open : OpenHarm.list(store, HarmReport.ALL, ReadLevel.LINEARIZABLE)) {
            List<TracedWrite> suspects = new Transactions(store).read(ReadLevel.STALE, view -> open.suspects().stream()
                    .flatMap(each -> feed.find(view, open.environment(), each.write()).stream())
                    .toList());
            bakes.put(
                    new InstanceScope(open.environment(), open.application()),
                    ApplicationBake.resume(open, suspects, services, clock.millis()));
        }
        leadingSinceMillis = sinceMillis;
    }

    /** Passes new writes and outcomes to the applications, and returns the revision up to which it has read. */
    private long followWrites(StoreView view, long nowMillis) {
        for (Iterator<OpenWrite> open = inProgress.iterator(); open.hasNext(); ) {
            OpenWrite each = open.next();
            WriteResult result = each.write.readResult(view);
            if (result.outcome() == WriteResult.Outcome.IN_PROGRESS) continue;
            update(view, each, result, nowMillis);
            open.remove();
        }

        Map<String, List<InstanceScope>> followed = listFollowed(view, nowMillis);
        if (followed.isEmpty()) feed.skipTo(store.readRevision(ReadLevel.STALE));
        else {
            Map<String, FileUsers> users = new HashMap<>();
            for (TracedWrite write : feed.readNew(view, followed.keySet(), nowMillis)) {
                FileUsers known = users.computeIfAbsent(write.environment(), name -> new FileUsers(view, name));
                add(
                        view,
                        write,
                        followed.getOrDefault(write.environment(), List.of()).stream()
                                .filter(each -> write.files().stream()
                                        .anyMatch(edit -> known.uses(each.application(), edit.file())))
                                .toList(),
                        nowMillis);
            }
        }
        return view.revision();
    }

    /** Returns the applications whose writes get a bake time, by environment. Deaths are reported anyway, and count here for the undo. */
    private Map<String, List<InstanceScope>> listFollowed(StoreView view, long nowMillis) {
        Map<String, EnvironmentSettings> settings = new HashMap<>();
        Function<InstanceScope, EnvironmentSettings> settingsOf =
                each -> settings.computeIfAbsent(each.environment(), name -> RuleChecker.readSettings(view, name));
        Predicate<InstanceScope> hasBakeTime =
                each -> settingsOf.apply(each).bakeOrDefault().seconds() > 0;
        return Stream.of(
                        traffic.listReporting(nowMillis).stream().filter(hasBakeTime),
                        traffic.listConnected().stream()
                                .filter(each -> settingsOf.apply(each).undoesHarm()),
                        bakes.keySet().stream().filter(hasBakeTime))
                .flatMap(each -> each)
                .distinct()
                .collect(Collectors.groupingBy(InstanceScope::environment));
    }

    private void add(StoreView view, TracedWrite write, List<InstanceScope> users, long nowMillis) {
        if (users.isEmpty()) return;
        WriteResult result = write.readResult(view);
        OpenWrite added = new OpenWrite(write, users);
        if (result.outcome() == WriteResult.Outcome.IN_PROGRESS) {
            if (inProgress.size() == OPEN_WRITES_MAX) return;
            inProgress.add(added);
        }
        update(view, added, result, nowMillis);
    }

    private void update(StoreView view, OpenWrite open, WriteResult result, long nowMillis) {
        BakeSettings settings =
                RuleChecker.readSettings(view, open.write.environment()).bakeOrDefault();
        for (InstanceScope each : open.users)
            bakes.computeIfAbsent(each, absent -> ApplicationBake.begin(each, services, open.write, nowMillis))
                    .update(view, open.write, result, settings, nowMillis);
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
