package dev.attune.bench;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares garbage collectors on one node, which is restarted on the same data for each heap, JDK and collector. Runs in the checkout. */
@Command(name = "collectors", mixinStandardHelpOptions = true)
public final class CollectorLoad implements Callable<Integer> {
    private static final int CALLERS = 64;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Pattern PAUSE = Pattern.compile("Pause .* ([0-9.]+)ms");

    @Option(names = "--releases", description = "Published first, to 10,000 files. Default: ${DEFAULT-VALUE}")
    private int releases = ClosedLoopLoad.WRITE_KEYS;

    @Option(names = "--heaps", split = ",", defaultValue = "512m", description = "Default: ${DEFAULT-VALUE}")
    private List<String> heaps = new ArrayList<>();

    @Option(names = "--jdks", split = ",", defaultValue = "${java.home}", description = "Default: this one")
    private List<String> jdks = new ArrayList<>();

    @Option(names = "--collectors", split = ",", defaultValue = "Serial,G1", description = "Default: ${DEFAULT-VALUE}")
    private List<String> collectors = new ArrayList<>();

    @Option(names = "--seconds", description = "Of publishing after each start. Default: ${DEFAULT-VALUE}")
    private int seconds = 30;

    private final Path work = Files.createTempDirectory("attune-collectors");
    private final Path log = work.resolve("gc.log");
    private final List<Integer> ports = Ports.free(Contender.PORTS);
    private final Contender.Attune attune =
            Contender.Attune.launched("attune", Path.of(Contender.Attune.LAUNCHER), List.of(), work);

    private CollectorLoad() throws IOException {}

    public static void main(String[] arguments) throws IOException {
        System.exit(new CommandLine(new CollectorLoad()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        try (Peer peer = attune.connect(List.of("127.0.0.1:" + ports.get(0)))) {
            try (RunningProcess node = start(heaps.get(0), jdks.get(0), collectors.get(0))) {
                ClosedLoopLoad.fill(peer, releases);
                node.stop(START_TIMEOUT);
            }
            System.out.println(
                    "| heap | JDK | collector | releases/s | MiB resident | longest pause (ms) | collecting the whole heap (ms) |");
            for (String heap : heaps)
                for (String jdk : jdks) for (String collector : collectors) measure(peer, heap, jdk, collector);
        } finally {
            FileTrees.delete(work);
        }
        return 0;
    }

    private RunningProcess start(String heap, String jdk, String collector) throws IOException {
        // With the last option, G1 runs the same concurrent cycle on request as when its heap fills up.
        String options = "-XX:+Use" + collector + "GC -Xlog:gc:file=" + log + " -XX:+ExplicitGCInvokesConcurrent";
        RunningProcess node = ProcessLauncher.of(attune.commands(ports, work).get(0))
                .environment(Map.of(
                        "ATTUNE_HEAP", heap, "JAVA_HOME", jdk, "ATTUNE_JAVA_OPTS", options, "ATTUNE_NO_CDS", "1"))
                .output(work.resolve("node.log"))
                .start();
        RestClient rest = RestClient.of("127.0.0.1:" + ports.get(0));
        try {
            LaunchedCluster.await("the node", () -> rest.tryGet("/readyz").isPresent());
            return node;
        } catch (Exception e) {
            node.close();
            throw new IOException(node.lastLines(), e);
        }
    }

    private void measure(Peer peer, String heap, String jdk, String collector) throws Exception {
        try (RunningProcess node = start(heap, jdk, collector)) {
            var unused = peer.getFile(0).get();
            int started = Files.readString(log).length();
            double rate = ClosedLoopLoad.rate(CALLERS, seconds, ClosedLoopLoad.release(peer));
            String loaded = Files.readString(log);
            ProcessStats stats = new ProcessStats(Long.toString(node.pid()));
            double resident = stats.residentBytes() / 1_048_576.0;
            stats.collect();
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %s | %s | %.0f | %.0f | %.0f | %.0f |%n",
                    heap,
                    Path.of(jdk).getFileName(),
                    collector,
                    rate,
                    resident,
                    findLongestPause(loaded.substring(started)),
                    findLongestPause(Files.readString(log).substring(loaded.length())));
            node.stop(START_TIMEOUT);
        }
    }

    private static double findLongestPause(String lines) {
        return PAUSE.matcher(lines)
                .results()
                .mapToDouble(each -> Double.parseDouble(each.group(1)))
                .max()
                .orElse(Double.NaN);
    }
}
