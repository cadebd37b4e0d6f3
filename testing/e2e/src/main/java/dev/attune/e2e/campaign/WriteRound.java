package dev.attune.e2e.campaign;

import dev.attune.e2e.campaign.fault.Nemesis;
import dev.attune.e2e.campaign.fault.ProcessFaultKind;
import dev.attune.e2e.campaign.site.Site;
import dev.attune.e2e.campaign.site.SiteCluster;
import dev.attune.e2e.campaign.writes.WriteLoad;
import dev.attune.harness.process.FileTrees;
import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.OutcomeChecker;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.outcome.WriteWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** One cluster under the workload of users' writes, from its start through its faults to the check. */
final class WriteRound {
    // Restarting nodes take the CPU, and without a quorum there are no outcomes to check.
    private static final Nemesis.Pace PACE = new Nemesis.Pace(2, 50_000);

    private final Site site;
    private final Round.Name name;
    private final Plan plan;
    private final WriteSummary summary;
    private final List<String> log = new CopyOnWriteArrayList<>();

    /**
     * @param faults empty for a round with healthy nodes
     * @param writes ends the faults before {@code nanos} have passed
     */
    record Plan(
            WriteWorkload workload,
            int nodes,
            Environments environments,
            List<ProcessFaultKind> faults,
            long nanos,
            long writes) {}

    record Environments(int count, int protectedCount) {}

    WriteRound(Site site, Round.Name name, Plan plan, WriteSummary summary) {
        this.site = site;
        this.name = name;
        this.plan = plan;
        this.summary = summary;
    }

    /** Returns the number of writes. After a violation, the logs and histories are saved in {@code evidence}. */
    long run(Path directory, Path evidence) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        WriteSummary.Row row =
                summary.findRow(name.engine(), plan.nodes(), !plan.faults().isEmpty());
        List<Violation> violations = new ArrayList<>();
        long writes = 0;
        try (SiteCluster cluster = new SiteCluster(site, name.engine(), directory, plan.nodes())) {
            cluster.start();
            try (WriteLoad load = new WriteLoad(site, cluster, plan.workload())) {
                load.start(plan.environments().count(), plan.environments().protectedCount(), name.seed());
                say("histories count milliseconds from " + load.startTime());
                row.addFaults(injectFaults(cluster, load));
                writes = load.countWrites();
                say(writes + " writes; waiting for the last outcomes");
                cluster.start();
                for (var each : load.finish().entrySet()) {
                    row.add(each.getValue());
                    save(each.getValue(), directory.resolve(each.getKey() + ".txt"));
                    List<Violation> own = new ArrayList<>(load.listStageViolations(each.getKey()));
                    own.addAll(OutcomeChecker.check(each.getValue(), summary.counts()));
                    for (Violation found : own)
                        violations.add(new Violation(found.kind(), each.getKey() + ": " + found.detail()));
                }
                if (plan.environments().protectedCount() > 0)
                    say(load.countSecondTests() + " protected writes had a failed first test");
            }
        } catch (TimeoutException | ExecutionException | IllegalStateException e) {
            violations.add(new Violation(Violation.Kind.UNDECIDED, "the round did not finish: " + e));
        }
        row.addViolations(violations);
        violations.forEach(each -> say(each.kind() + " " + each.detail()));
        if (!violations.isEmpty()) {
            Files.write(directory.resolve("round.txt"), log);
            FileTrees.delete(evidence);
            Files.move(directory, evidence);
            say("logs and histories: " + evidence);
        }
        FileTrees.delete(directory);
        return writes;
    }

    private Map<ProcessFaultKind, Integer> injectFaults(SiteCluster cluster, WriteLoad load)
            throws IOException, InterruptedException {
        Nemesis nemesis = new Nemesis(cluster, load, plan.faults(), this::say);
        long restMillis = Math.min(PACE.restMillisMax(), TimeUnit.NANOSECONDS.toMillis(plan.nanos()) / 2);
        if (!plan.faults().isEmpty())
            nemesis.start(name.seed(), new Nemesis.Pace(Math.min(PACE.concurrent(), plan.nodes()), restMillis));
        long end = System.nanoTime() + plan.nanos();
        while (System.nanoTime() - end < 0 && load.countWrites() < plan.writes()) {
            TimeUnit.MILLISECONDS.sleep(100);
            for (String node : cluster.startEnded()) {
                if (plan.faults().isEmpty()) throw new IllegalStateException(node + " exited without a fault");
                load.recordNodeFault(System.nanoTime(), System.nanoTime());
                say(node + " had exited, and was started again");
            }
        }
        Map<ProcessFaultKind, Integer> done = nemesis.finish();
        nemesis.listSpans().forEach(each -> load.recordNodeFault(each.fromNanos(), each.untilNanos()));
        return done;
    }

    private static void save(WriteHistory history, Path file) throws IOException {
        Stream<String> timeline = Stream.concat(
                        history.writes().stream().map(each -> Map.entry(each.startMillis(), each.toString())),
                        history.events().stream().map(each -> Map.entry(each.millis(), each.toString())))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue);
        Stream<String> releases = history.files().stream()
                .flatMap(each -> each.releases().stream().map(release -> each.name() + " " + release));
        Files.write(file, Stream.concat(timeline, releases).toList());
    }

    private void say(String line) {
        log.add(Instant.now() + " " + line);
        Campaign.say(name + " " + line);
    }
}
