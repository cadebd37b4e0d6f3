package dev.attune.services.delivery.crashes;

import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.CrashReport.Suspect;
import dev.attune.config.instance.GoodStarts;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.changes.UndoneWrites;
import dev.attune.services.delivery.crashes.LostConnections.Loss;
import dev.attune.services.delivery.crashes.LostConnections.Start;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.instances.StartComparison;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which writes can explain the deaths in one application. If processes ran well until a write, it is the suspect. If new processes die,
 * everything since the last good start is, including their code. Not thread-safe; blocks.
 */
final class CrashAnalysis {
    // A younger process may have been about to die anyway.
    private static final long SETTLED_MILLIS = 180_000;

    private final StoreView view;
    private final InstanceScope application;
    private final Map<Coordinate, Pointer> files;
    private final List<Loss> deaths;
    private final Map<String, Long> alive;
    private final Loss last;
    private final boolean otherVersionsDie;

    /**
     * @param files the files that the application uses
     * @param deaths not empty
     * @param alive the connection time of each instance that has outlived the deaths
     */
    CrashAnalysis(
            StoreView view,
            InstanceScope application,
            Map<Coordinate, Pointer> files,
            List<Loss> deaths,
            Map<String, Long> alive) {
        this.view = view;
        this.application = application;
        this.files = files;
        this.alive = alive;
        this.last = Collections.max(deaths, Comparator.comparingLong(Loss::lostMillis));
        // Another version may die for another reason.
        this.deaths = deaths.stream()
                .filter(each -> each.version().equals(last.version()))
                .toList();
        this.otherVersionsDie = this.deaths.size() < deaths.size();
    }

    /** @param recent the writes since {@code sinceMillis} */
    Optional<CrashReport> explain(RecentWrites recent, long sinceMillis) {
        // A single death says nothing about a write if a broken deployment keeps it from being replaced.
        if (otherVersionsDie && deaths.size() == 1) return Optional.empty();
        List<Suspect> suspects = listSuspects(recent, sinceMillis);
        Optional<CrashReport> running = toReport(suspects, each -> CrashTally.count(each, deaths, alive), null);
        GoodStarts good = GoodStarts.decode(view.get(GoodStarts.key(application)));
        String version = last.version();
        long uptimeMillis = Math.max(last.uptimeMillis(), findTypicalUptime(deaths));
        Optional<GoodStarts.Start> start =
                !last.newProcess() ? Optional.empty() : good.findLast(version, last.overlays(), uptimeMillis);
        if (start.isEmpty()) return running.or(() -> explainWithoutGoodStart(suspects));
        Map<String, Long> releases = listReleases();
        StartComparison.Changes changes = new StartComparison(view, application, last.overlays())
                .compare(start.get(), good.restartKeys(), version, releases);
        boolean untried = !changes.restartKeys().isEmpty();
        if (running.filter(each -> ranWellBefore(each)
                        && !(untried && last.connectedMillis() > each.suspect().reachedMillis()))
                .isPresent()) return running;
        // Instances have run for ten minutes with all other keys, so an outage elsewhere is the likelier cause.
        if (!untried && suspects.isEmpty()) return Optional.empty();
        List<Suspect> since = listSince(start.get());
        if (since.isEmpty()) return Optional.empty();
        CrashTally tally = running.map(each -> new CrashTally(each.died(), each.instances(), true))
                .orElseGet(() -> CrashTally.countStarted(since.get(0), deaths, alive));
        var comparison = new CrashReport.SinceStart(
                changes.describe(),
                List.copyOf(releases.keySet()),
                changes.hasNewVersion(),
                last.lostMillis(),
                uptimeMillis);
        return toReport(since, any -> tally, comparison);
    }

    /** Explains one crash of most instances, or two of any, although their new processes run. One death alone can have any cause. */
    Optional<CrashReport> explainRestarts(RecentWrites recent, long sinceMillis, List<Start> starts) {
        List<Loss> restarted = RestartedProcesses.list(deaths, starts).stream()
                .filter(each -> !hasReconnected(each, starts))
                .toList();
        List<Suspect> suspects = listSuspects(recent, sinceMillis);
        return toReport(suspects, each -> countRestarted(each, restarted), null)
                .or(() -> suspects.stream()
                        .map(each -> toReport(each, countRepeated(each, restarted), null))
                        .filter(each -> each.died() > 0)
                        .reduce(CrashReport::merge))
                .map(CrashReport::markRestarted);
    }

    private boolean hasReconnected(Loss loss, List<Start> starts) {
        return alive.containsKey(loss.instance())
                && starts.stream()
                        .noneMatch(each -> each.newProcess()
                                && each.instance().equals(loss.instance())
                                && each.connectedMillis() >= loss.lostMillis());
    }

    private CrashTally countRestarted(Suspect suspect, List<Loss> restarted) {
        long reached = suspect.reachedMillis();
        int died = (int) restarted.stream()
                .filter(each -> each.connectedMillis() <= reached - (each.newProcess() ? SETTLED_MILLIS : 0)
                        && each.lostMillis() >= reached
                        && each.overlays().contains(suspect.file().cluster())
                        && !CrashTally.mayBeJob(each))
                .count();
        return new CrashTally(died > 1 ? died : 0, Math.max(died, alive.size()), true);
    }

    /** Counts the processes that have died with the release, and whose successors have died much younger. An older crash loop keeps its pace, and a failed start may come from any earlier write. */
    private CrashTally countRepeated(Suspect suspect, List<Loss> restarted) {
        long reached = suspect.reachedMillis();
        int died = (int) restarted.stream()
                .filter(first -> first.connectedMillis() <= reached
                        && first.lostMillis() >= reached
                        && first.overlays().contains(suspect.file().cluster())
                        && RestartedProcesses.listSuccessors(first, restarted).stream()
                                .filter(next -> !next.failedStart())
                                .anyMatch(next -> !first.newProcess()
                                        || GoodStarts.outlasts(first.uptimeMillis(), next.uptimeMillis())))
                .count();
        return new CrashTally(died, Math.max(died, alive.size()), true);
    }

    /** Returns the median of the processes that died young; 0 without any. */
    private static long findTypicalUptime(List<Loss> losses) {
        long[] uptimes = losses.stream()
                .filter(Loss::endsAStart)
                .mapToLong(Loss::uptimeMillis)
                .sorted()
                .toArray();
        return uptimes.length == 0 ? 0 : uptimes[uptimes.length / 2];
    }

    /** Returns whether a process had run much longer before the writes than processes last after them. */
    private boolean ranWellBefore(CrashReport report) {
        long first = report.suspect().reachedMillis();
        long latest = Math.max(first, Collections.max(report.times()));
        long successors = findTypicalUptime(
                deaths.stream().filter(each -> each.connectedMillis() > first).toList());
        for (Loss each : deaths) {
            if (each.failedStart() || each.connectedMillis() > first || each.lostMillis() < first) continue;
            long before = Math.min(latest, each.lostMillis()) - each.connectedMillis();
            boolean outlasts = GoodStarts.outlasts(before, Math.max(successors, each.lostMillis() - latest));
            if (!each.newProcess() || (outlasts && (successors > 0 || before >= SETTLED_MILLIS))) return true;
        }
        return false;
    }

    private Optional<CrashReport> explainWithoutGoodStart(List<Suspect> suspects) {
        if (deaths.stream().allMatch(CrashTally::mayBeJob)) return Optional.empty();
        // Undoing the first release of a file would leave a new application without it.
        return toReport(
                suspects.stream().filter(each -> !each.created()).toList(),
                each -> CrashTally.countStarted(each, deaths, alive),
                null);
    }

    /** Returns the current release of each of the application's own files, in the overlay of the last death. */
    private Map<String, Long> listReleases() {
        Map<String, Long> releases = new TreeMap<>();
        for (String overlay : last.overlays())
            files.forEach((file, pointer) -> {
                if (isOwn(file)
                        && file.cluster().equals(overlay)
                        && pointer.stable() > 0
                        && !PolicyTexts.isPolicy(file)) releases.putIfAbsent(file.file(), pointer.stable());
            });
        return releases;
    }

    private boolean isOwn(Coordinate file) {
        return file.application().equals(application.application());
    }

    private List<Suspect> listSince(GoodStarts.Start start) {
        return listSuspects(new RecentWrites(view, application.environment(), start.timeMillis()), start.timeMillis())
                .stream()
                .filter(each ->
                        last.overlays().contains(each.file().cluster()) && each.reachedMillis() <= last.lostMillis())
                // A rollout ends after the starts that it has caused.
                .filter(each -> each.timeMillis() >= start.timeMillis()
                        || !isOwn(each.file())
                        || each.release()
                                != start.releases().getOrDefault(each.file().file(), -1L))
                .toList();
    }

    /** Returns the earliest first. */
    private List<Suspect> listSuspects(RecentWrites writes, long sinceMillis) {
        UndoneWrites undone = new UndoneWrites(
                view.store(), new RolloutIndexCache(view.store()), view, application.environment(), sinceMillis);
        List<Suspect> suspects = new ArrayList<>();
        files.forEach((file, pointer) -> {
            if (hasMoved(file, pointer, sinceMillis))
                suspects.addAll(writes.listSuspects(view, undone, file, pointer.stable()));
        });
        suspects.sort(Comparator.comparingLong(Suspect::timeMillis));
        return suspects;
    }

    static boolean hasMoved(Coordinate file, Pointer pointer, long sinceMillis) {
        return pointer.timeMillis() >= sinceMillis && !PolicyTexts.isPolicy(file);
    }

    private Optional<CrashReport> toReport(
            List<Suspect> suspects, Function<Suspect, CrashTally> count, CrashReport.@Nullable SinceStart comparison) {
        List<CrashReport> reports = new ArrayList<>();
        for (Suspect each : suspects) {
            CrashTally tally = count.apply(each);
            if (tally.isAlarming()) reports.add(toReport(each, tally, comparison));
        }
        return reports.stream().reduce(CrashReport::merge);
    }

    private CrashReport toReport(Suspect suspect, CrashTally tally, CrashReport.@Nullable SinceStart comparison) {
        return new CrashReport(
                application.application(),
                suspect,
                List.of(suspect.timeMillis()),
                tally.died(),
                tally.instances(),
                Objects.requireNonNull(files.get(suspect.file())).stable(),
                comparison,
                false);
    }
}
