package dev.attune.workflows.bake;

import dev.attune.api.ApiValues;
import dev.attune.api.overview.HarmList;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.health.bake.Bake;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.WorkKind;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.services.instances.bake.HarmReport.State;
import dev.attune.services.instances.bake.HarmReport.Suspect;
import dev.attune.signals.series.Steps;
import dev.attune.workflows.history.TracedWrite;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Keeps the stored {@link HarmReport} of one application equal to its finding, and decides which changes are events. Not thread-safe; blocks. */
final class HarmReporter {
    private static final Logger LOG = LoggerFactory.getLogger(HarmReporter.class);
    private static final int KEYS_SHOWN = 3;
    private static final int KEY_LENGTH_MAX = 60;

    private final InstanceScope application;
    private final BakeContext context;
    private final Steps steps;
    private final Set<Long> revertedSteps = new HashSet<>();
    private final Set<Long> repeatable = new HashSet<>();
    private final Set<Long> cleared = new HashSet<>();
    private @Nullable HarmReport report;
    private String remark = "";
    private boolean hasNewUndo;

    HarmReporter(InstanceScope application, BakeContext context) {
        this.application = application;
        this.context = context;
        this.steps = context.traffic().steps();
    }

    /** Continues with the report of an earlier leader. */
    void adopt(HarmReport open) {
        report = open;
        remark = open.remark();
        open.suspects().stream().filter(Suspect::mayBeIntended).forEach(each -> repeatable.add(each.write()));
        listAll(open).filter(Suspect::cleared).forEach(each -> cleared.add(each.write()));
    }

    /** Sets what a reader of the report should know. */
    void setRemark(String sentence) {
        remark = sentence;
    }

    /** Notes that a suspect may have been undone. */
    void noteUndo() {
        hasNewUndo = true;
    }

    /** Notes a tuning step that was taken back, which the history does not record as an undo. */
    void noteRevert(long step) {
        revertedSteps.add(step);
    }

    /** Notes a write that was undone automatically for harm that may be intended. */
    void offerRepetition(long write) {
        repeatable.add(write);
    }

    /** Notes a suspect whose undo has made no difference. */
    void clear(long write) {
        cleared.add(write);
        hasNewUndo = true;
    }

    boolean offersRepetition(long write) {
        return repeatable.contains(write);
    }

    /** Returns whether the report lacks this finding. */
    boolean isNew(Bake.Finding found) {
        return report == null
                || !report.harm().equals(found.harm())
                || !listSuspects(report).equals(found.suspects())
                || (found.outlastsUndo() && report.state() != State.NOT_RECOVERED);
    }

    private static List<Long> listSuspects(HarmReport report) {
        return report.suspects().stream().map(Suspect::write).toList();
    }

    private static Stream<Suspect> listAll(HarmReport report) {
        return Stream.concat(report.suspects().stream(), report.others().stream());
    }

    /**
     * Stores a finding if it has changed.
     *
     * @param recent the other writes that are in effect
     */
    void publish(
            StoreView view, Bake.Finding found, List<TracedWrite> writes, List<TracedWrite> recent, long nowMillis) {
        HarmReport before = report;
        boolean failedUndo = found.outlastsUndo() && (before == null || before.state() != State.NOT_RECOVERED);
        List<Suspect> earlier =
                Stream.ofNullable(before).flatMap(HarmReporter::listAll).toList();
        boolean hasNewWrite = !earlier.stream()
                .map(Suspect::write)
                .toList()
                .containsAll(recent.stream().map(TracedWrite::revision).toList());
        if (!isNew(found) && !hasNewUndo && !hasNewWrite) return;
        hasNewUndo = false;

        FileUsers users = new FileUsers(view, application.environment());
        List<Suspect> suspects = markCleared(writes.stream().map(each -> describe(view, users, each)));
        List<Suspect> others = markCleared(Stream.concat(
                earlier.stream()
                        .filter(each -> cleared.contains(each.write())
                                && !found.suspects().contains(each.write())),
                recent.stream().map(each -> describe(view, users, each))));
        State state = found.outlastsUndo() ? State.NOT_RECOVERED : isUndone(suspects) ? State.UNDONE : State.WORSE;
        boolean hasNewSuspects = before == null || !listSuspects(before).containsAll(found.suspects());
        // Deaths have an event of their own, and so has the undo of a person.
        boolean announced = failedUndo
                || (isNew(found)
                        && (state == State.UNDONE
                                || (hasNewSuspects && found.harm().symptom() != Symptom.DIES)));
        store(new HarmReport(
                application.environment(),
                application.application(),
                state,
                found.harm(),
                before == null ? nowMillis : before.foundMillis(),
                suspects,
                others,
                describeRemark(state),
                draw(found.harm().kind(), nowMillis),
                announced));
    }

    private String describeRemark(State state) {
        long unreached = context.traffic().countRefreshing(application);
        String own = state == State.UNDONE ? "" : remark;
        return unreached == 0 || own.contains(ProtectedWrites.MUST_REFRESH)
                ? own
                : (ProtectedWrites.describeRefresh(unreached) + " " + own).strip();
    }

    private List<Suspect> markCleared(Stream<Suspect> writes) {
        return writes.map(each -> cleared.contains(each.write()) ? each.clear() : each)
                .sorted(Comparator.comparingLong(Suspect::write))
                .toList();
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
                context.undo().toCommand(view, write),
                AutomaticUndo.isUndoable(write),
                revertedSteps.contains(write.revision())
                        ? AutomaticUndo.AUTHOR
                        : write.findUndoer(view).orElse(""),
                repeatable.contains(write.revision()),
                false);
    }

    private List<HarmList.Point> draw(WorkKind kind, long nowMillis) {
        return context.traffic().read(application, nowMillis, log -> log.listPoints(kind)).stream()
                .map(each -> new HarmList.Point(
                        ApiValues.time((each.step() + 1) * steps.millis()),
                        Math.round(each.succeeded()),
                        Math.round(each.failed()),
                        Math.round(each.other()),
                        Float.isFinite(each.meanSeconds()) ? Math.round(10_000.0 * each.meanSeconds()) / 10.0 : null,
                        each.errorLines()))
                .toList();
    }

    /** Ends the report, if there is one. */
    void end(boolean hasRecovered) {
        HarmReport open = report;
        if (open == null) return;
        if (!hasRecovered) context.delete().accept(HarmReport.key(application));
        else
            store(new HarmReport(
                    open.environment(),
                    open.application(),
                    State.RECOVERED,
                    open.harm(),
                    open.foundMillis(),
                    markCleared(open.suspects().stream()),
                    open.others().stream().filter(Suspect::cleared).toList(),
                    "",
                    List.of(),
                    true));
        report = null;
        revertedSteps.clear();
        repeatable.clear();
        cleared.clear();
    }

    private void store(HarmReport next) {
        if (report == null || report.state() != next.state())
            LOG.atLevel(next.state() == State.RECOVERED ? Level.INFO : Level.WARN)
                    .log(
                            "event=harm application={}/{} state={} kind={}",
                            next.environment(),
                            next.application(),
                            next.state().word(),
                            next.harm().symptom());
        report = next;
        context.store().accept(Operation.Put.of(HarmReport.key(application), Records.write(next)));
    }
}
