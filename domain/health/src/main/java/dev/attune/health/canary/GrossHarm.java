package dev.attune.health.canary;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Slowdown;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.health.work.WorkProgress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds harm that is plain within seconds: instances are far worse than in the ten minutes before a write, and than just before it. The guards
 * say whether a canary differs from the other instances. This rule says whether instances are sick at all.
 *
 * @param before the time before the first test
 */
record GrossHarm(Reference before) {
    private static final int WORK_MIN = 5;
    private static final int EVENTS_MIN = 3;
    private static final int SUCCESSES_KNOWN_MIN = 10;
    private static final double FAILING_RISE = 0.1;
    private static final double REFUSING_RISE = 0.3;
    private static final double OPERATION_RISE = 0.5;
    // A scanner adds refusals, and a poison message adds failures, but neither takes successes away.
    private static final double SUCCESSES_KEPT = 0.6;
    private static final double SILENT_SHARE = 0.1;
    private static final int SILENCED_MIN = 15;
    private static final double SLOWER_FACTOR = 3;
    private static final double SLOWER_SECONDS = 0.02;
    private static final double OPERATION_SLOWER_FACTOR = 5;
    private static final double OPERATION_SLOWER_SECONDS = 0.1;

    /** Returns the harm to some instances in a period of the whole application. */
    Optional<Harm> findOn(Collection<String> instances, Period all) {
        Reference own = before.limitTo(each -> each.limitTo(instances));
        // An instance that was idle or has just started may stay idle, but its work is compared with that of the
        // others.
        Reference known = own.usual().sumKinds().done() < SUCCESSES_KNOWN_MIN
                ? before.limitTo(each -> each.limitTo(each.instances().names()))
                : own;
        Period now = all.limitTo(instances);
        return findUnready(now)
                .or(() -> new GrossHarm(own).findHang(now))
                .or(() -> new GrossHarm(known).findInWork(now, false));
    }

    /** Returns the harm to the application, or to one of its operations. */
    Optional<Harm> findOnAll(Period all) {
        return findHang(all).or(() -> findInWork(all, true));
    }

    private Optional<Harm> findUnready(Period now) {
        List<String> unready = now.listUnready().stream()
                .filter(each -> !before.latest().listUnready().contains(each))
                .toList();
        int all = now.countWithReadiness();
        return 2 * unready.size() > all
                ? Optional.of(new Harm(Symptom.UNREADY, "", List.of(), all, unready.size(), all, false))
                : Optional.empty();
    }

    private Optional<Harm> findInWork(Period now, boolean byOperation) {
        return now.listKinds().stream()
                .flatMap(kind -> Stream.concat(
                                Stream.of(Period.ALL),
                                byOperation
                                        ? before.usual().select(kind).operations().names().stream()
                                        : Stream.empty())
                        .filter(operation -> !operation.equals(Period.UNMATCHED))
                        .flatMap(operation -> findInOperation(kind, operation, now.select(kind)).stream()))
                .findFirst();
    }

    /** Without a report of the work in progress, only the silence of a busy instance shows a hang. */
    private Optional<Harm> findHang(Period now) {
        if (!now.isHeard()) return Optional.empty();
        double expected = Math.min(expectSuccesses(before.usual(), now), expectSuccesses(before.latest(), now));
        boolean hangs = switch (before.readProgress(now)) {
            case IDLE -> false;
            case STUCK ->
                before.readProgress(before.latest()) != WorkProgress.STUCK
                        && !(now.total().all() > SUCCESSES_KEPT * expected);
            case UNKNOWN -> expected >= SILENCED_MIN && now.total().all() < SILENT_SHARE * expected;
        };
        return hangs ? Optional.of(new Harm(Symptom.SILENT, "", List.of(), expected, 0, 0, false)) : Optional.empty();
    }

    private static double expectSuccesses(Period then, Period now) {
        return then.exposure() == 0 ? 0 : then.successRate() * now.exposure();
    }

    private Optional<Harm> findInOperation(WorkKind kind, String operation, Period now) {
        if (now.get(operation).all() < WORK_MIN) return Optional.empty();
        Period usual = before.usual().select(kind);
        Period latest = before.latest().select(kind);
        return Stream.of(Symptom.FAILS, Symptom.REJECTS, Symptom.ABANDONED, Symptom.REDIRECTS, Symptom.SLOWS)
                .filter(each -> shows(each, kind, operation, now, usual))
                .filter(each -> latest.get(operation).all() < WORK_MIN || shows(each, kind, operation, now, latest))
                .findFirst()
                .map(each -> toHarm(each, kind, operation, now, usual));
    }

    private static boolean shows(Symptom symptom, WorkKind kind, String operation, Period now, Period then) {
        boolean isAll = operation.equals(Period.ALL);
        if (symptom == Symptom.SLOWS) {
            Slowdown found = Slowdown.measure(operation, now, then);
            return kind.isAwaited()
                    && found.count() >= WORK_MIN
                    && found.actual()
                            > (isAll
                                    ? found.limit(SLOWER_FACTOR, SLOWER_SECONDS)
                                    : found.limit(OPERATION_SLOWER_FACTOR, OPERATION_SLOWER_SECONDS));
        }
        Work work = now.get(operation);
        double rise = symptom == Symptom.FAILS ? FAILING_RISE : REFUSING_RISE;
        if (symptom.count(work) < EVENTS_MIN
                || symptom.measureShare(work)
                        <= measureShare(symptom, then.get(operation)) + (isAll ? rise : OPERATION_RISE)) return false;
        if (symptom == Symptom.FAILS && !kind.isRetried()) return true;
        // The share of abandoned streams also rises when other requests are rare.
        double scale = now.exposure() / then.exposure();
        return work.done() < SUCCESSES_KEPT * scale * then.get(operation).done()
                && symptom.count(work) > 2 * scale * symptom.count(then.get(operation));
    }

    private static double measureShare(Symptom symptom, Work work) {
        return work.all() == 0 ? 0 : symptom.measureShare(work);
    }

    private static Harm toHarm(Symptom symptom, WorkKind kind, String operation, Period now, Period usual) {
        Work work = now.get(operation);
        Slowdown slowdown = Slowdown.measure(operation, now, usual);
        boolean isSlow = symptom == Symptom.SLOWS;
        return new Harm(
                symptom,
                operation,
                List.of(),
                isSlow ? slowdown.expected() / slowdown.count() : measureShare(symptom, usual.get(operation)),
                isSlow ? slowdown.actual() / slowdown.count() : symptom.measureShare(work),
                Math.round(isSlow ? slowdown.count() : work.all()),
                false,
                kind);
    }
}
