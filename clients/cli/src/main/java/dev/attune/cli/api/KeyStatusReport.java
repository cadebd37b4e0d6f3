package dev.attune.cli.api;

import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.instances.OutcomeResponse;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.output.ForecastText;
import dev.attune.cli.output.KeyEffectText;
import dev.attune.cli.output.SafeText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and formats the effect that a write's keys have on the instances, in the same way for every command that writes. Not thread-safe. */
public final class KeyStatusReport {
    private static final long REPORT_TIMEOUT_MILLIS = 2_000;
    // For the instances that have missed a vote, and may be frozen.
    private static final long AFTER_VOTE_MILLIS = 500;
    private static final long PAUSE_MILLIS = 100;
    // Each file takes a query of all nodes.
    private static final int FILES_MAX = 20;
    private static final int WARNINGS_MAX = 20;
    private static final String NOT_SHOWN =
            "not checked for over " + FILES_MAX + " files: which keys need a restart. See attune instances.";

    private final ApiClient client;
    private final long startNanos = System.nanoTime();
    private final long votes;
    private final long timeoutMillis;

    /** Creates the report for the client's last write. */
    public KeyStatusReport(ApiClient client) {
        this.client = client;
        this.votes = client.countVotes();
        this.timeoutMillis = client.delivery().isPresent() ? AFTER_VOTE_MILLIS : REPORT_TIMEOUT_MILLIS;
    }

    /** Returns how many instances applied a released change, and the statuses of its keys. */
    public List<String> describeChange(String environment, @Nullable String id, int files) throws InterruptedException {
        List<String> lines = new ArrayList<>(client.describeDelivery().stream().toList());
        boolean withoutVoters = !lines.isEmpty() && client.delivery().isEmpty();
        if (id == null || withoutVoters) return lines;
        if (files > FILES_MAX) {
            if (votes > 0) lines.add(NOT_SHOWN);
            return lines;
        }
        Map<Coordinate, Long> releases = new LinkedHashMap<>();
        for (ChangeInfo.Edit each : find(ApiPath.environment(environment).resolve("changes", id), ChangeInfo.class)
                .map(ChangeInfo::edits)
                .orElse(List.of()))
            if (each.release() != null && each.release() != each.base())
                releases.put(
                        new Coordinate(environment, each.application(), each.cluster(), each.file()), each.release());
        lines.addAll(describeReleases(releases));
        return lines;
    }

    /** Returns the statuses of the keys of a rollout that has committed. */
    public List<String> describeRollout(RolloutInfo rollout) throws InterruptedException {
        if (rollout.targets() == 0) return List.of();
        if (rollout.plan().files().size() > FILES_MAX) return List.of(NOT_SHOWN);
        Map<Coordinate, Long> releases = new LinkedHashMap<>();
        for (RolloutInfo.Move each : rollout.plan().files())
            if (each.after() != each.before())
                releases.put(
                        new Coordinate(rollout.environment(), each.application(), each.cluster(), each.file()),
                        each.after());
        return describeReleases(releases);
    }

    private List<String> describeReleases(Map<Coordinate, Long> releases) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (var each : releases.entrySet()) {
            if (each.getValue() == 0) continue;
            OutcomeResponse outcome = awaitOutcome(each.getKey(), each.getValue());
            List<String> own = new ArrayList<>(describeEffects(outcome));
            if (outcome.rejected() > 0)
                own.add(SafeText.line("rejected or failed on " + outcome.rejected() + " of " + outcome.instances()
                        + " instances: " + String.join("; ", outcome.reasons()) + ". See attune instances."));
            for (String line : own) lines.add(releases.size() == 1 ? line : each.getKey() + ": " + line);
        }
        return lines;
    }

    /** Returns the statuses of a release's keys in the other applications that have voted on it. */
    public List<String> describeImporters(Coordinate file, OutcomeResponse own) {
        if (votes <= own.instances()) return List.of();
        return tryReading(() -> ImporterStatuses.describe(client, file, own.release()))
                .orElse(List.of());
    }

    /** Returns one line for each effect, with the keys that have it, and then the warnings. */
    public static List<String> describeEffects(OutcomeResponse outcome) {
        List<OutcomeResponse.Key> warned = outcome.keys().stream()
                .filter(KeyStatusReport::isWarning)
                .limit(WARNINGS_MAX)
                .toList();
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (var each : outcome.keys()) {
            String heading = KeyEffectText.label(each.effect(), each.detail()) + " on " + each.instances() + " of "
                    + outcome.instances() + " instances";
            groups.computeIfAbsent(heading, none -> new ArrayList<>())
                    .add(warned.contains(each) ? each.key() : KeyEffectText.keyWithDetail(each));
        }
        Stream<String> warnings = warned.stream()
                .map(each -> SafeText.line("warning: " + each.key() + ": " + KeyEffectText.describe(each.effect())
                        + " (" + each.detail() + ")"));
        return Stream.concat(
                        groups.entrySet().stream()
                                .map(each -> each.getKey() + ": " + KeyEffectText.join(each.getValue())),
                        warnings)
                .toList();
    }

    /** Returns whether a dry run warns of this status. An unread key without a hint may be one that the write has removed. */
    private static boolean isWarning(OutcomeResponse.Key status) {
        return ForecastText.findCodeInDetail(status.detail()).isPresent()
                || Stream.of("did you mean", "deprecated", "expected one of", "the gateway expects")
                        .anyMatch(status.detail()::startsWith);
    }

    /** Polls the outcome of a release until all instances have applied or rejected it, or the timeout has passed. */
    public OutcomeResponse awaitOutcome(Coordinate file, long release) throws InterruptedException {
        ApiPath path = ApiPath.file(file).resolve("outcome").query("release", release);
        while (true) {
            OutcomeResponse outcome = find(path, OutcomeResponse.class)
                    .orElseGet(() -> new OutcomeResponse(release, 0, 0, 0, List.of(), 0, List.of(), null, null));
            int reported = outcome.applied() + outcome.rejected();
            long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (reported >= outcome.instances()
                    || waitedMillis >= (reported < votes ? REPORT_TIMEOUT_MILLIS : timeoutMillis)) return outcome;
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private <T extends Record> Optional<T> find(ApiPath path, Class<T> type) {
        return tryReading(() -> client.get(path, type).body());
    }

    private <T> Optional<T> tryReading(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (AttuneException e) {
            // The write has succeeded. The token may not read its outcome.
            if (e.code() != ErrorCode.NOT_FOUND && e.code() != ErrorCode.PERMISSION_DENIED)
                client.warn(WarningCode.NOT_CHECKED.with(
                        "The write succeeded, but whether it needs a restart was not checked: " + e.getMessage()));
            return Optional.empty();
        }
    }
}
