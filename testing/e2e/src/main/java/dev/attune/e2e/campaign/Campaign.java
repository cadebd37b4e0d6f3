package dev.attune.e2e.campaign;

import dev.attune.e2e.campaign.fault.ProcessFaultKind;
import dev.attune.e2e.campaign.site.Site;
import dev.attune.e2e.campaign.writes.WriteLoad;
import dev.attune.e2e.workload.RecordedRun;
import dev.attune.simulator.check.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command; see its {@code --help}. */
@Command(
        name = "campaign",
        mixinStandardHelpOptions = true,
        usageHelpWidth = 80,
        sortOptions = false,
        description = {
            "Runs clusters of real nodes under load while up to three faults at a time hit them, and judges what"
                    + " clients, watches and programs saw.",
            "Everything happens in network and mount namespaces of its own, which end with it.",
            "Ends with 0 when nothing was wrong, with 1 when something was, and with 2 when it cannot run."
        })
public final class Campaign implements Callable<Integer> {
    private static final int CANNOT_RUN = 2;
    private static final List<String> ENGINES = List.of("raft", "paxos");

    /** What the clients do. */
    enum Workload {
        KEYS,
        WRITES,
        DEPLOYMENTS
    }

    @Option(
            names = "--workload",
            defaultValue = "keys",
            description = "keys (raw keys and watches), writes (files that instances vote on) or deployments"
                    + " (good writes while instances start and stop). Default: ${DEFAULT-VALUE}")
    Workload workload = Workload.KEYS;

    @Option(
            names = "--engine",
            defaultValue = "both",
            description = "raft, paxos or both in turn. Default: ${DEFAULT-VALUE}")
    String engine = "both";

    @Option(
            names = "--operations",
            paramLabel = "N",
            description = "Goes on until so many operations have ended. Default: one round for each engine")
    long operations;

    @Option(names = "--minutes", paramLabel = "N", description = "Goes on for so long; with --operations at the most")
    long minutes;

    @Option(names = "--seed", description = "Of the first round; each further one has the next. Default: by the time")
    @Nullable Long seed;

    @Option(
            names = "--faults",
            paramLabel = "KIND",
            split = ",",
            description = "Only these, with commas between; see --list-faults. Default: all that this machine can do")
    @Nullable Set<ProcessFaultKind> faults;

    @Option(names = "--list-faults", description = "Say what each kind of fault is, and end.")
    boolean listFaults;

    @Option(
            names = "--loopback",
            description = "Without namespaces, on loopback addresses: needs no root, and leaves faults of networks and"
                    + " full disks out.")
    boolean loopback;

    @Option(
            names = "--round",
            paramLabel = "SECONDS",
            defaultValue = "120",
            description = "How long one cluster is harmed. Default: ${DEFAULT-VALUE}")
    long roundSeconds;

    @Option(
            names = "--round-operations",
            paramLabel = "N",
            defaultValue = "500000",
            description = "Ends a round earlier: its history is held in memory. Default: ${DEFAULT-VALUE}")
    long roundOperations;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "128",
            description = "Operations on keys in progress at a time. Default: ${DEFAULT-VALUE}")
    int clients;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            defaultValue = "target/campaign",
            description = "Where what shows a violation is kept. Default: ${DEFAULT-VALUE}")
    Path keep = Path.of("target", "campaign");

    @Option(names = "--judge", paramLabel = "DIR", description = "Judge a history that was kept once more, and end.")
    @Nullable Path judge;

    @Option(names = "--inner", hidden = true, description = "This process is within another that watches over it.")
    boolean inner;

    @CommandLine.Mixin
    WriteCampaign writes = new WriteCampaign();

    private final List<String> arguments;

    private Campaign(String[] arguments) {
        this.arguments = List.of(arguments);
    }

    /** Runs the command and ends the process. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Campaign(arguments))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (listFaults) {
            for (ProcessFaultKind each : ProcessFaultKind.values())
                System.out.printf("%-13s %s%n", each, each.meaning());
            return 0;
        }
        if (judge != null) return judgeAgain(judge);
        List<String> engines = engine.equals("both") ? ENGINES : List.of(engine);
        if (!ENGINES.containsAll(engines))
            throw new CommandLine.ParameterException(
                    new CommandLine(this), "--engine: " + engine + " (expected: raft, paxos or both)");
        return inner ? run(engines) : enclose();
    }

    private static int judgeAgain(Path directory) throws IOException {
        RecordedRun run = RecordedRun.load(directory);
        List<Violation> violations = run.judge();
        violations.forEach(System.out::println);
        System.out.println(run.summary() + ", violations: " + violations.size());
        return violations.isEmpty() ? 0 : 1;
    }

    /** Runs this command again in namespaces of its own, whose processes, mounts and networks end with it. */
    private int enclose() throws IOException, InterruptedException {
        List<String> missing = loopback ? List.of() : MachineCapabilities.missing();
        if (!missing.isEmpty()) {
            for (String each : missing) System.err.println("campaign: " + each);
            System.err.println("campaign: or use --loopback, which needs nothing and knows fewer faults");
            return CANNOT_RUN;
        }
        List<String> command = new ArrayList<>(loopback ? List.of() : MachineCapabilities.ENCLOSED);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx3g");
        if (workload != Workload.KEYS) command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Campaign.class.getName(), "--inner"));
        command.addAll(arguments);
        return ChildProcess.run(command, running());
    }

    /** Where clusters run; it does not outlive the command. */
    Path running() {
        return keep.toAbsolutePath().resolve("running");
    }

    private Set<ProcessFaultKind> faults() {
        boolean compiler = MachineCapabilities.hasCompiler();
        Set<ProcessFaultKind> possible = EnumSet.noneOf(ProcessFaultKind.class);
        for (ProcessFaultKind each : faults == null ? EnumSet.allOf(ProcessFaultKind.class) : faults) {
            String missing = switch (each.needs()) {
                case NOTHING -> "";
                case NAMESPACES -> loopback ? "not possible with --loopback" : "";
                case COMPILER -> compiler ? "" : "cc is missing: apt-get install gcc libc6-dev";
            };
            if (missing.isEmpty()) possible.add(each);
            else say("without " + each + ": " + missing);
        }
        return possible;
    }

    private int run(List<String> engines) throws Exception {
        ChildProcess.endWithOuter();
        Set<ProcessFaultKind> kinds = faults();
        if (kinds.isEmpty()) {
            System.err.println("campaign: none of these faults is possible here");
            return CANNOT_RUN;
        }
        boolean preload = kinds.stream().anyMatch(each -> each.needs() == ProcessFaultKind.Needs.COMPILER);
        List<String> nodeOptions = writes.countProtected(workload) > 0
                ? List.of("--metric-step-ms", Integer.toString(WriteLoad.METRIC_STEP_MILLIS))
                : List.of();
        Site site = Site.build(
                running().resolve("site"), new Site.Setup(!loopback, preload, workload == Workload.KEYS, nodeOptions));
        RunLength extent = new RunLength(engines.size(), operations, TimeUnit.MINUTES.toNanos(minutes));
        long first = seed == null ? System.currentTimeMillis() / 1_000 : seed;
        IntFunction<Round.Name> names = i -> new Round.Name(engines.get(i % engines.size()), first + i);
        if (workload != Workload.KEYS) return writes.run(site, this, names, extent, kinds) ? 0 : 1;
        CampaignSummary summary = new CampaignSummary();
        try (RoundChecker verdicts = new RoundChecker(summary, Campaign::say)) {
            for (int i = 0; extent.hasMore(i); i++) {
                Round.Name name = names.apply(i);
                say(name + " begins; again: --engine " + name.engine() + " --seed " + name.seed());
                Round.Plan plan = new Round.Plan(
                        clients,
                        extent.nanos(TimeUnit.SECONDS.toNanos(roundSeconds)),
                        extent.operations(roundOperations),
                        List.copyOf(kinds));
                Round round = new Round(site, name, running().resolve(name.toString()), line -> say(name + " " + line));
                Round.Finished finished = round.run(plan);
                extent.done(finished.figures().calls());
                say(String.format(Locale.ROOT, "%s ends, %,d operations so far", name, extent.done()));
                verdicts.take(finished, keep.toAbsolutePath().resolve(name.toString()));
            }
            verdicts.await();
        }
        System.out.print(summary.report());
        return summary.isClean() ? 0 : 1;
    }

    static void say(String line) {
        System.out.printf(Locale.ROOT, "%tT %s%n", System.currentTimeMillis(), line);
        System.out.flush();
    }
}
