package dev.attune.client.config;

import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.RestartScope;
import dev.attune.model.session.ClientFrame;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Collects what one subscription reports to the server: the outcome of each release, the status of changed keys, and the
 * keys that the application reads. Thread-safe.
 */
final class Reporter {
    private final Runnable onDue;
    private final KeyUsage usage = new KeyUsage(this::refreshForecast);
    private final Queue<String> unreported = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean due = new AtomicBoolean();
    private final boolean restores;
    // The rest is guarded by this.
    private Map<String, FileContent> running = Map.of();
    private boolean failing;
    private Set<String> latestFiles = Set.of();
    private final Map<String, ClientFrame.FileState> states = new TreeMap<>();
    private final KeyStatusTable table = new KeyStatusTable(usage);
    private final KeyForecaster forecaster = new KeyForecaster(usage);
    private @Nullable ConfigSnapshot active;

    /**
     * @param onDue called when there is something to report; must not block
     * @param restores whether the instance returns to the last working release after a failure
     */
    Reporter(Runnable onDue, boolean restores) {
        this.restores = restores;
        this.onDue = onDue;
    }

    private void markDue() {
        if (!due.getAndSet(true)) onDue.run();
    }

    private void refreshForecast() {
        if (!usage.readKeys().isEmpty()) markDue();
    }

    synchronized void declareEffects(Map<String, KeyStatus.Effect> effects) {
        usage.recordUntrackedAccess();
        forecaster.declare(effects);
        markDue();
    }

    KeyUsage usage() {
        return usage;
    }

    /** Records a read. It takes no lock, except once for each key. */
    void wasRead(String key) {
        KeyUsage.Read read = usage.recordRead(key);
        if (read == KeyUsage.Read.FIRST) unreported.add(key);
        if (read == KeyUsage.Read.FIRST || (read == KeyUsage.Read.AGAIN && isInferred(key))) markDue();
    }

    private synchronized boolean isInferred(String key) {
        return table.isInferred(key);
    }

    void wereRead(Collection<String> keys) {
        keys.forEach(this::wasRead);
    }

    /** Records that a change was vetoed. Returns its releases by file. */
    synchronized Map<String, Long> recordVeto(ConfigChange change, String reason) {
        Map<String, Long> releases = new TreeMap<>();
        for (String name : change.changedFiles()) {
            table.recordVeto(name);
            FileContent file = change.after().files().get(name);
            if (file == null) {
                recordKeptFile(change, name, "deletion rejected: " + reason);
            } else {
                releases.put(name, file.release());
                states.put(name, new ClientFrame.FileState(name, file.release(), false, reason));
            }
        }
        markDue();
        return releases;
    }

    synchronized void recordEarlier(ConfigSnapshot snapshot, List<KeyStatus> statuses) {
        statuses.forEach(each -> table.recordEarlier(snapshot, each));
        if (!statuses.isEmpty()) markDue();
    }

    synchronized void recordFileStatus(KeyStatus status) {
        if (states.containsKey(status.key())) table.recordFileStatus(status);
        else table.replaceStatus(status);
        markDue();
    }

    /** Records that an update was refused before the application saw it. */
    synchronized void recordRefusal(ConfigUpdate update, String reason) {
        for (FileContent file : update.files()) {
            table.recordVeto(file.file());
            states.put(file.file(), new ClientFrame.FileState(file.file(), file.release(), false, reason));
        }
        markDue();
    }

    /** A deletion has no release number, so its failure is reported under the release that was to be deleted. */
    private void recordKeptFile(ConfigChange change, String name, String reason) {
        FileContent kept = Objects.requireNonNull(change.before().files().get(name));
        states.put(name, new ClientFrame.FileState(name, kept.release(), false, reason));
    }

    /** Records the outcome of a change that is active. Returns the statuses that were reported for its keys. */
    synchronized List<KeyStatus> recordApplied(ConfigChange change, ApplyResult result, long generation) {
        List<KeyStatus> statuses = table.record(change, result, generation);
        // A supervisor knows what its program runs with, which may be nothing.
        if (restores) result.statuses().values().forEach(table::replaceStatus);
        active = change.after();
        Map<String, FileContent> files = change.after().files();
        Set<String> changed = change.changedFiles();
        if (!changed.isEmpty()) latestFiles = changed;
        if (!changed.isEmpty()) failing = !result.failure().isEmpty();
        Set<String> held = change.after().heldBack().files().keySet();
        for (FileContent each : files.values()) {
            // Its latest release is still rejected.
            if (held.contains(each.file()) && !changed.contains(each.file())) continue;
            String reason = table.failureOf(each.file())
                    .map(failed -> "failed to apply: " + failed.detail())
                    .orElse("");
            states.put(each.file(), new ClientFrame.FileState(each.file(), each.release(), reason.isEmpty(), reason));
        }
        if (failing) {
            for (String name : changed)
                if (!files.containsKey(name)) recordKeptFile(change, name, "deletion failed: " + result.failure());
        } else {
            settleDeletedFiles(files.keySet(), held);
            running = files;
        }
        markDue();
        return statuses;
    }

    /** A deleted file stays in the report only while one of its keys needs a restart. */
    private void settleDeletedFiles(Set<String> present, Set<String> held) {
        for (ClientFrame.FileState each : List.copyOf(states.values())) {
            String name = each.file();
            if (present.contains(name) || held.contains(name)) continue;
            if (table.needsRestart(name)) states.put(name, new ClientFrame.FileState(name, each.release(), true, ""));
            else states.remove(name);
        }
    }

    /** Returns the narrowest scope that restarts this instance, according to its key statuses. */
    synchronized RestartScope findRestartNeed() {
        Map<String, KeyReport> reports = table.reports();
        if (latestFiles.stream()
                .anyMatch(file -> mayNeedRestart(
                        reports.getOrDefault(file, KeyReport.EMPTY).changed()))) return RestartScope.CHANGED;
        return mayNeedRestart(keyStatuses()) ? RestartScope.PENDING : RestartScope.NONE;
    }

    private static boolean mayNeedRestart(List<KeyStatus> statuses) {
        return statuses.stream().anyMatch(each -> each.effect().mayNeedRestart());
    }

    /** Returns the statuses by file, including those of the keys that are held back. */
    private Map<String, KeyReport> listReports() {
        Map<String, KeyReport> reports = table.reports();
        if (active != null)
            active.heldBack().listStatuses().forEach((file, rejected) -> {
                KeyReport report = reports.getOrDefault(file, KeyReport.EMPTY);
                List<KeyStatus> earlier = new ArrayList<>(rejected);
                earlier.addAll(report.earlier());
                reports.put(file, new KeyReport(report.changed(), earlier, 0));
            });
        return reports;
    }

    synchronized List<KeyStatus> keyStatuses() {
        return listReports().values().stream()
                .flatMap(each -> each.all().stream())
                .toList();
    }

    /** Starts over for a new connection, which has received no report yet. */
    synchronized void again() {
        unreported.clear();
        unreported.addAll(usage.readKeys());
        if (!states.isEmpty() || !unreported.isEmpty()) markDue();
    }

    boolean isDue() {
        return due.get();
    }

    /** Returns the report to send now. */
    synchronized ClientFrame.Report take(long stream) {
        due.set(false);
        List<String> keys = new ArrayList<>();
        for (String key = unreported.poll(); key != null; key = unreported.poll()) {
            keys.add(key);
            if (keys.size() == ClientFrame.Report.KEYS_MAX) {
                markDue();
                break;
            }
        }
        List<ClientFrame.FileState> files = new ArrayList<>();
        for (ClientFrame.FileState each : statesWithKeys()) {
            // The release that still runs precedes the rejected one.
            FileContent kept = restores && !each.applied() ? running.get(each.file()) : null;
            if (kept != null) files.add(new ClientFrame.FileState(each.file(), kept.release(), true, ""));
            files.add(each);
        }
        return new ClientFrame.Report(stream, files, keys);
    }

    private List<ClientFrame.FileState> statesWithKeys() {
        Map<String, KeyReport> all = listReports();
        if (active != null)
            forecaster
                    .forecast(active)
                    .forEach((file, forecast) -> all.put(
                            file, all.getOrDefault(file, KeyReport.EMPTY).withForecast(forecast)));
        Map<String, KeyReport> reports = KeyReport.limit(all);
        return states.values().stream()
                .map(each -> new ClientFrame.FileState(
                        each.file(),
                        each.release(),
                        each.applied(),
                        each.reason(),
                        reports.getOrDefault(each.file(), KeyReport.EMPTY)))
                .toList();
    }
}
