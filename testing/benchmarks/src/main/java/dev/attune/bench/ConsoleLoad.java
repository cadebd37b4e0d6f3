package dev.attune.bench;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends one node the requests of 20 open consoles while a file is released every 5 seconds: 8 overviews, 8 file pages, 2 comparisons and 2
 * searches. The paths and intervals are the console's, and so are the reads that follow a release.
 */
final class ConsoleLoad {
    private static final List<String> ENVIRONMENTS = List.of("dev", "test", "prod");
    private static final int FILES_PER_APPLICATION = 5;
    private static final int APPLICATIONS_PER_APPLY = 1_000;
    private static final int KEYS_PER_FILE = 20;
    private static final int OVERVIEWS = 8;
    private static final int FILE_PAGES = 8;
    private static final int USERS = 20;

    private final LaunchedCluster cluster;
    private final RoundTable results;
    private final int applications;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Random random = new Random(1);
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final Queue<Double> overviewMillis = new ConcurrentLinkedQueue<>();

    ConsoleLoad(LaunchedCluster cluster, RoundTable results, int files) {
        this.cluster = cluster;
        this.results = results;
        this.applications = files / ENVIRONMENTS.size() / FILES_PER_APPLICATION;
    }

    void run(Path launcher, Duration round) throws Exception {
        cluster.startVoters(1);
        for (String environment : ENVIRONMENTS)
            for (int first = 0; first < applications; first += APPLICATIONS_PER_APPLY)
                createFiles(launcher, environment, first);
        ProcessStats node =
                new ProcessStats(Long.toString(cluster.nodes().get(0).pid()));
        openConsoles();
        timer.scheduleAtFixedRate(this::release, 5, 5, TimeUnit.SECONDS);
        // The warm-up's failures count for the first round.
        Thread.sleep(round.toMillis());
        for (int i = 0; i < results.rounds(); i++) {
            overviewMillis.clear();
            requests.set(0);
            double cpuBefore = node.processorSeconds();
            Thread.sleep(round.toMillis());
            results.add("cores used by the node", (node.processorSeconds() - cpuBefore) / round.toSeconds());
            results.add("requests", requests.get());
            results.add("failed requests", failures.getAndSet(0));
            results.add("median ms to load the overview", RoundStatistics.percentile(List.copyOf(overviewMillis), 50));
        }
        timer.shutdownNow();
        results.add("MiB of live heap at the end", node.measureLiveHeapBytes() / (double) (1 << 20));
    }

    /** One file of each application differs between the environments. */
    private void createFiles(Path launcher, String environment, int first) throws IOException, InterruptedException {
        Path root = cluster.directory().resolve(environment + first);
        int end = Math.min(applications, first + APPLICATIONS_PER_APPLY);
        for (int application = first; application < end; application++) {
            Path folder = Files.createDirectories(root.resolve("app" + application + "/default"));
            for (int file = 0; file < FILES_PER_APPLICATION; file++)
                Files.writeString(folder.resolve("f" + file + ".yaml"), toContent(file == 0 ? environment : "same"));
        }
        ProcessLauncher.of(launcher.toAbsolutePath().toString(), "apply", environment, root.toString())
                .environment(
                        Map.of("ATTUNE_ENDPOINTS", cluster.nodes().get(0).endpoint(), "ATTUNE_TOKEN", cluster.token()))
                .timeout(Duration.ofMinutes(20))
                .runOrFail();
    }

    private static String toContent(String value) {
        StringBuilder text = new StringBuilder("v: " + value + "\nsettings:\n");
        for (int i = 1; i < KEYS_PER_FILE; i++) text.append("  key-").append(i).append(": a constant value\n");
        return text.toString();
    }

    private void openConsoles() {
        for (int user = 0; user < USERS; user++) {
            poll(5, () -> read(List.of("whoami", "attention", "cluster", "problems")));
            poll(10, () -> read(List.of("tune/kill-switch")));
        }
        for (int user = 0; user < OVERVIEWS; user++) poll(15, this::loadOverview);
        for (int user = 0; user < FILE_PAGES; user++) {
            List<String> paths = listFilePage("app" + user);
            poll(5, () -> read(paths));
        }
        // One user watches an application. The other starts a new comparison of two whole environments every minute.
        poll(30, () -> read(List.of("envs/prod/compare?from=test&application=app0")));
        poll(60, () -> read(List.of("envs/prod/compare?from=test")));
        // Each search finds nothing, and so reads as many files as it may.
        for (int user = 0; user < 2; user++) poll(30, () -> read(List.of("search?q=datasource.url")));
    }

    private static List<String> listFilePage(String application) {
        String files = "envs/prod/apps/" + application + "/files";
        return List.of(
                files,
                files + "/f0.yaml?brief=true",
                files + "/f0.yaml/gray",
                files + "/f0.yaml/outcome?release=1",
                "envs/prod/instances?file=f0.yaml&limit=1&app=" + application);
    }

    private void loadOverview() {
        List<String> paths = new ArrayList<>();
        for (String environment : ENVIRONMENTS)
            for (String resource : List.of(
                    "summary",
                    "instances?limit=1",
                    "instances?effect=restart_required&limit=200",
                    "changes?state=REVIEW&reviewer=admin",
                    "tune")) paths.add("envs/" + environment + "/" + resource);
        long start = System.nanoTime();
        read(paths).thenRun(() -> overviewMillis.add((System.nanoTime() - start) / 1e6));
    }

    /** Releases a file that one user has open. */
    private void release() {
        String application = "app" + random.nextInt(FILE_PAGES);
        send("PUT", "envs/prod/apps/" + application + "/files/f0.yaml", toContent("v" + random.nextInt()))
                .thenRun(() -> {
                    read(listFilePage(application));
                    for (int user = 0; user < OVERVIEWS; user++) read(List.of("envs/prod/summary", "envs/prod/tune"));
                });
    }

    private void poll(int seconds, Runnable load) {
        timer.scheduleAtFixedRate(load, random.nextInt(seconds * 1_000), seconds * 1_000L, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<?> read(List<String> paths) {
        return CompletableFuture.allOf(
                paths.stream().map(path -> send("GET", path, "")).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<HttpResponse<String>> send(String method, String path, String body) {
        RestClient api = cluster.api().withHeader("Accept", "application/json");
        return api.sendAsync(method, "/api/v1/" + path, body).whenComplete((response, failure) -> {
            requests.incrementAndGet();
            if (failure == null && response.statusCode() / 100 == 2) return;
            failures.incrementAndGet();
            System.err.println(path + ": " + (failure == null ? response.body() : failure));
        });
    }
}
