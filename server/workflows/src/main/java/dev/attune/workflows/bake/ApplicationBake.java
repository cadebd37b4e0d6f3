package dev.attune.workflows.bake;

import dev.attune.api.ApiValues;
import dev.attune.api.overview.HarmList;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.config.settings.BakeSettings;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.services.autopilot.TrafficSource;
import dev.attune.services.bake.BakeRecord;
import dev.attune.services.bake.HarmReport;
import dev.attune.services.bake.HarmReport.State;
import dev.attune.services.bake.HarmReport.Suspect;
import dev.attune.services.instances.OpenCrashes;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.rules.RuleChecker;
import dev.attune.tuning.bake.Bake;
import dev.attune.tuning.bake.BakeVerdict;
import dev.attune.tuning.bake.Harm;
import dev.attune.tuning.bake.TrafficLog;
import dev.attune.tuning.signal.Steps;
import dev.attune.workflows.history.TracedWrite;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Connects the {@link Bake} of one application to its writes, its report of deaths and its stored results. Not thread-safe; blocks. */
final class ApplicationBake {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationBake.class);
    private static final int KEYS_SHOWN = 3;
    private static final int KEY_LENGTH_MAX = 60;
    // A version that arrived this shortly before the write may still be spreading.
    private static final int DEPLOYMENT_STEPS = 12;

    private final InstanceScope application;
    private final Services services;
    private final Steps steps;
    private final Bake bake;
    private final Map<Long, TracedWrite> writes = new LinkedHashMap<>();
    private final Map<Long, Long> untilMillis = new HashMap<>();
    private @Nullable HarmReport report;
    private String remark = "";
    private boolean hasNewUndo;

    /** What the bake times of all applications share. */
    record Services(TrafficSource traffic, AutomaticUndo undo, Consumer<Operation.Put> store, Consumer<Bytes> delete) {}

    private ApplicationBake(InstanceScope application, Services services, Bake bake) {
        this.application = application;
        this.services = services;
        this.steps = services.traffic.steps();
        this.bake = bake;
    }

    /** Begins a bake time for a recent write. */
    static ApplicationBake begin(InstanceScope application, Services services, TracedWrite first, long nowMillis) {
        long step = services.traffic.steps().at(Math.min(nowMillis, first.timeMillis()));
        return new ApplicationBake(
                application, services, services.traffic.read(application, nowMillis, log -> new Bake(log, step)));
    }

    /** Continues with the finding of an earlier leader. */
    static ApplicationBake resume(HarmReport open, List<TracedWrite> suspects, Services services, long nowMillis) {
        InstanceScope application = new InstanceScope(open.environment(), open.application());
        var finding = new Bake.Finding(
                open.harm(),
                open.suspects().stream().map(Suspect::write).toList(),
                services.traffic.steps().at(open.foundMillis()),
                open.state() == State.NOT_RECOVERED);
        var resumed = new ApplicationBake(
                application, services, services.traffic.read(application, nowMillis, log -> Bake.resume(log, finding)));
        resumed.report = open;
        resumed.remark = open.remark();
        suspects.forEach(each -> resumed.writes.put(each.revision(), each));
        return resumed;
    }

    /** Takes the outcome of a write that the application uses. */
    void update(StoreView view, TracedWrite write, WriteResult result, BakeSettings settings, long nowMillis) {
        long number = write.revision();
        long step = steps.at(Math.min(nowMillis, Math.max(write.timeMillis(), result.timeMillis())));
        int length = Steps.DEFAULT.count(TimeUnit.SECONDS.toMillis(settings.seconds()));
        writes.put(number, write);
        untilMillis.put(number, (step + length + 1) * steps.millis());
        switch (result.outcome()) {
            case IN_PROGRESS -> bake.begin(number, step);
            case REFUSED -> bake.refuse(number);
            case ROLLED_BACK -> bake.rollBack(number, step, length);
            case RELEASED -> {
                boolean isUndo = write.isUndo(view);
                hasNewUndo |= isUndo;
                readTraffic(nowMillis, log -> {
                    bake.takeEffect(log, number, step, length, isUndo);
                    return bake;
                });
                if (isUndo) withdrawUndone(view);
            }
        }
    }

    private void withdrawUndone(StoreView view) {
        writes.forEach((number, write) -> write.findUndoer(view).ifPresent(any -> bake.withdraw(number)));
    }

    private <T> T readTraffic(long nowMillis, Function<TrafficLog, T> reader) {
        return services.traffic.read(application, nowMillis, reader);
    }

    /** Evaluates the steps that have finished. It may undo a write. */
    void check(StoreView view, long nowMillis) {
        if (bake.isDue(steps.at(nowMillis))) {
            bake.clearEarlierWrites(RuleChecker.readSettings(view, application.environment())
                    .delivery()
                    .protect());
            Bake.Deaths deaths = readDeaths(view, nowMillis);
            readTraffic(nowMillis, log -> {
                bake.check(log, deaths);
                return bake;
            });
        }
        bake.finding()
                .filter(found -> isNew(found) && !found.outlastsUndo())
                .ifPresent(found -> remark = react(view, found, nowMillis));
    }

    /** Stores what has changed. */
    void publish(StoreView view, long nowMillis) {
        bake.finding().ifPresentOrElse(found -> storeFinding(view, found, nowMillis), () -> endReport(nowMillis));
        hasNewUndo = false;

        boolean reports = readTraffic(nowMillis, TrafficLog::isReporting);
        bake.takeVerdicts().forEach((number, verdict) -> {
            boolean isFirst = verdict.result() == BakeVerdict.Result.BAKING;
            // An application that reports nothing is followed only for its deaths.
            if (isFirst && !reports) untilMillis.remove(number);
            else if (untilMillis.containsKey(number) || verdict.result() == BakeVerdict.Result.WORSE)
                services.store.accept(
                        new BakeRecord(application.application(), verdict, untilMillis.getOrDefault(number, 0L))
                                .store(number));
        });
        writes.keySet().removeIf(each -> !bake.concerns(each));
        untilMillis.keySet().retainAll(writes.keySet());
    }

    private Bake.Deaths readDeaths(StoreView view, long nowMillis) {
        CrashReport crash = view.get(CrashReport.key(application))
                .map(each -> CrashReport.decode(each.value()))
                .orElse(null);
        if (crash == null) return Bake.Deaths.NONE;
        boolean hasInstances = services.traffic.listConnected().contains(application);
        boolean isOwn = crash.offersUndo()
                && writes.values().stream().anyMatch(each -> crash.times().contains(each.timeMillis()));
        boolean isOpen = isOwn && OpenCrashes.isOpen(view.store(), crash, nowMillis, hasInstances);
        return new Bake.Deaths(
                isOpen
                        ? Harm.ofDeaths(
                                crash.died(), crash.instances(), crash.times().size() == 1)
                        : null,
                hasInstances);
    }

    /** Undoes the suspect if the environment wants that, and returns what a reader of the report should know. */
    private String react(StoreView view, Bake.Finding found, long nowMillis) {
        List<TracedWrite> suspects = listSuspects(found);
        if (suspects.stream().allMatch(each -> each.findUndoer(view).isPresent())) return "";
        Optional<String> deployment = findDeployment(suspects, nowMillis);
        if (!RuleChecker.readSettings(view, application.environment()).undoesHarm()) return deployment.orElse("");
        return AutomaticUndo.findObjection(view, found.harm(), suspects, deployment.isPresent())
                .or(() -> services.undo.run(suspects.get(0), application.application() + " got worse after it"))
                .map(each ->
                        ("Nothing was undone automatically, because " + each + ". " + deployment.orElse("")).strip())
                .orElse("");
    }

    private List<TracedWrite> listSuspects(Bake.Finding found) {
        return found.suspects().stream()
                .flatMap(each -> Stream.ofNullable(writes.get(each)))
                .toList();
    }

    private boolean isNew(Bake.Finding found) {
        return report == null || !report.harm().equals(found.harm());
    }

    private void storeFinding(StoreView view, Bake.Finding found, long nowMillis) {
        HarmReport before = report;
        boolean failedUndo = found.outlastsUndo() && (before == null || before.state() != State.NOT_RECOVERED);
        if (!isNew(found) && !failedUndo && !hasNewUndo) return;

        FileUsers users = new FileUsers(view, application.environment());
        List<Suspect> suspects = listSuspects(found).stream()
                .map(each -> describe(view, users, each))
                .toList();
        State state = found.outlastsUndo() ? State.NOT_RECOVERED : isUndone(suspects) ? State.UNDONE : State.WORSE;
        boolean hasNewSuspects = before == null || before.suspects().size() < suspects.size();
        // Deaths have an event of their own, and so has the undo of a person.
        boolean announced = failedUndo
                || (isNew(found)
                        && (state == State.UNDONE
                                || (hasNewSuspects && found.harm().kind() != Harm.Kind.DIES)));
        store(new HarmReport(
                application.environment(),
                application.application(),
                state,
                found.harm(),
                before == null ? nowMillis : before.foundMillis(),
                suspects,
                state == State.WORSE ? remark : "",
                draw(nowMillis),
                announced));
    }

    private static boolean isUndone(List<Suspect> suspects) {
        return !suspects.isEmpty()
                && suspects.stream().noneMatch(each -> each.undoneBy().isEmpty());
    }

    private Suspect describe(StoreView view, FileUsers users, TracedWrite write) {
        TracedWrite.Keys keys = write.listKeys(view, file -> users.uses(application.application(), file));
        return new Suspect(
                write.revision(),
                write.timeMillis(),
                write.readAuthor(view),
                keys.first().stream()
                        .limit(KEYS_SHOWN)
                        .map(each -> Excerpts.truncate(each, KEY_LENGTH_MAX))
                        .toList(),
                Math.max(0, keys.count() - KEYS_SHOWN),
                AutomaticUndo.toCommand(write),
                AutomaticUndo.isUndoable(write),
                write.findUndoer(view).orElse(""));
    }

    private Optional<String> findDeployment(List<TracedWrite> suspects, long nowMillis) {
        long since = suspects.stream().mapToLong(TracedWrite::timeMillis).min().orElse(nowMillis)
                - steps.times(DEPLOYMENT_STEPS);
        return services.traffic
                .findDeployment(application, since)
                .map(each -> "There was also a deployment: " + each + ".")
                .or(() -> Optional.of("Most of its instances were also replaced.")
                        .filter(any -> readTraffic(nowMillis, bake::areInstancesReplaced)));
    }

    private List<HarmList.Point> draw(long nowMillis) {
        return readTraffic(nowMillis, TrafficLog::listPoints).stream()
                .map(each -> new HarmList.Point(
                        ApiValues.time((each.step() + 1) * steps.millis()),
                        Math.round(each.succeeded()),
                        Math.round(each.failed()),
                        Math.round(each.other()),
                        Float.isFinite(each.meanSeconds()) ? Math.round(10_000.0 * each.meanSeconds()) / 10.0 : null,
                        each.errorLines()))
                .toList();
    }

    private void endReport(long nowMillis) {
        HarmReport open = report;
        if (open == null) return;
        if (Bake.isExpired(open.harm(), steps.at(nowMillis) - steps.at(open.foundMillis())))
            services.delete.accept(HarmReport.key(application));
        else
            store(new HarmReport(
                    open.environment(),
                    open.application(),
                    State.RECOVERED,
                    open.harm(),
                    open.foundMillis(),
                    open.suspects(),
                    "",
                    List.of(),
                    true));
        report = null;
    }

    private void store(HarmReport next) {
        if (report == null || report.state() != next.state())
            LOG.atLevel(next.state() == State.RECOVERED ? Level.INFO : Level.WARN)
                    .log(
                            "event=harm application={}/{} state={} kind={}",
                            next.environment(),
                            next.application(),
                            next.state().word(),
                            next.harm().kind());
        report = next;
        services.store.accept(Operation.Put.of(HarmReport.key(application), Records.write(next)));
    }

    boolean isOver() {
        return bake.isOver();
    }
}
