package dev.attune.e2e.campaign;

import dev.attune.e2e.campaign.fault.Nemesis;
import dev.attune.e2e.campaign.fault.ProcessFaultKind;
import dev.attune.e2e.campaign.load.CallCounter;
import dev.attune.e2e.campaign.load.ClusterLoad;
import dev.attune.e2e.campaign.load.RecordedHistory;
import dev.attune.e2e.campaign.site.Site;
import dev.attune.e2e.campaign.site.SiteCluster;
import dev.attune.e2e.campaign.site.SiteNode;
import dev.attune.harness.process.SystemCommands;
import dev.attune.model.AttuneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One cluster from its beginning through its faults and its healing. */
final class Round {
    private static final Duration RECOVERY = Duration.ofMinutes(2);
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How many operations must still succeed when all is well again. */
    private static final int ANSWERS = 500;

    private final Site site;
    private final Name name;
    private final Path directory;
    private final Consumer<String> told;
    private final Map<ProcessFaultKind, Integer> faults = new EnumMap<>(ProcessFaultKind.class);
    private final List<String> violations = new ArrayList<>();
    private CallCounter.Figures figures = CallCounter.Figures.NONE;

    /** @param directory of the nodes */
    Round(Site site, Name name, Path directory, Consumer<String> told) {
        this.site = site;
        this.name = name;
        this.directory = directory;
        this.told = told;
    }

    /** Which round it is: the same name means the same faults and calls in the same order. */
    record Name(String engine, long seed) {
        @Override
        public String toString() {
            return engine + "-" + seed;
        }
    }

    /**
     * What is done to a cluster.
     *
     * @param clients calls on keys open at a time
     * @param nanos how long it is harmed
     * @param calls after which it is harmed no longer
     */
    record Plan(int clients, long nanos, long calls, List<ProcessFaultKind> faults) {}

    /**
     * A round that was not judged yet.
     *
     * @param violations what was found already, in words
     * @param recorded null when the centre did not get on, so that there is nothing whole to judge
     */
    record Finished(
            Name name,
            CallCounter.Figures figures,
            Map<ProcessFaultKind, Integer> faults,
            List<String> violations,
            @Nullable RecordedHistory recorded,
            Path directory) {
        /** Judges it; what shows a violation is kept, the rest removed. */
        Judged judge(Path evidence, Consumer<String> told) {
            RecordedHistory.Verdict verdict =
                    recorded == null ? RecordedHistory.Verdict.NONE : recorded.judge(evidence);
            List<String> all = new ArrayList<>(violations);
            all.addAll(verdict.violations());
            all.forEach(each -> told.accept(name + " " + each));
            try {
                if (!all.isEmpty()) {
                    Files.createDirectories(evidence);
                    SystemCommands.run("cp", "-a", "--sparse=always", directory + "/.", evidence.toString());
                }
                SystemCommands.run("rm", "-rf", directory.toString());
            } catch (IOException e) {
                told.accept(name + " " + e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return new Judged(name, figures, faults, all, verdict);
        }
    }

    /** A round with everything that was found wrong. */
    record Judged(
            Name name,
            CallCounter.Figures figures,
            Map<ProcessFaultKind, Integer> faults,
            List<String> violations,
            RecordedHistory.Verdict verdict) {}

    Finished run(Plan plan) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        RecordedHistory recorded = null;
        try (SiteCluster centre = new SiteCluster(site, name.engine(), directory, 3)) {
            centre.start();
            try (ClusterLoad load = new ClusterLoad(site, centre.calls(), name.seed())) {
                load.start(plan.clients());
                harm(plan, centre, load);
                recorded = heal(centre, load);
            }
        } catch (TimeoutException | IllegalStateException | AttuneException | CompletionException e) {
            // The centre did not get on although every fault has ended: that is a finding, not a failure of the
            // campaign.
            violations.add("did not get on: " + e);
        }
        return new Finished(name, figures, faults, violations, recorded, directory);
    }

    private void harm(Plan plan, SiteCluster centre, ClusterLoad load)
            throws IOException, InterruptedException, TimeoutException {
        Nemesis nemesis = new Nemesis(centre, load, plan.faults(), told);
        nemesis.start(name.seed(), new Nemesis.Pace(3, 4_000));
        long until = System.nanoTime() + plan.nanos();
        long next = System.nanoTime() + PROGRESS_NANOS;
        while (System.nanoTime() < until && load.figures().calls() < plan.calls()) {
            TimeUnit.MILLISECONDS.sleep(100);
            for (String ended : centre.startEnded()) told.accept(ended + " had ended by itself and was started again");
            if (System.nanoTime() < next) continue;
            next += PROGRESS_NANOS;
            told.accept(String.format(Locale.ROOT, "%,d calls", load.figures().calls()));
        }
        faults.putAll(nemesis.finish());
        figures = load.figures();
        load.revokeToken();
    }

    /** With every fault ended it demands that all goes on: nodes serve, writes succeed, watches and programs reach the end. */
    private RecordedHistory heal(SiteCluster centre, ClusterLoad load)
            throws IOException, InterruptedException, TimeoutException {
        centre.start();
        long unused = load.write(RECOVERY);
        load.awaitAnswers(ANSWERS, RECOVERY);
        figures = load.figures();
        RecordedHistory recorded =
                load.finish(centre.nodes().stream().map(SiteNode::process).toList());
        List<String> states = centre.disagreement(RECOVERY);
        if (!states.isEmpty()) violations.add("nodes do not agree on revision and state: " + states);
        return recorded;
    }
}
