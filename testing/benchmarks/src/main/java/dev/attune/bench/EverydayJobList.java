package dev.attune.bench;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rows of {@link EverydayJobs}. In commands and paths, {@code ENV} is the environment, {@code DIR} its folder, and {@code NEW} a new word. */
final class EverydayJobList {
    private static final String FILE = "ENV/a0/f0.yaml";
    private static final String APP = "envs/ENV/apps/a0";
    private static final String PATH = APP + "/files/f0.yaml";
    private static final Step NOTHING = () -> {};

    private final EverydaySite site;
    private final List<Job> jobs = new ArrayList<>();

    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    /** @param repeats the runs in a round */
    record Job(String name, String through, int repeats, Step prepare, Step timed) {}

    EverydayJobList(EverydaySite site) {
        this.site = site;
    }

    /** Returns the jobs. The first is the empty JVM. */
    List<Job> list() {
        String java = ProcessLauncher.jdkTool("java");
        var file = new Coordinate(site.environment, "a0", "default", "f0.yaml");
        var files = site.sdk.files();
        Step set = () -> send("PUT", PATH + "/keys/f0.key0", "NEW");
        jobs.add(new Job("an empty JVM", "java", 5, NOTHING, () -> site.run(List.of(java, "-version"))));
        cli("version", NOTHING, "--version");
        cli("get", NOTHING, "get " + FILE);
        get("get", "REST", PATH);
        quick("get", "SDK", NOTHING, () -> files.read(file).get());
        cli("set", NOTHING, "set " + FILE + " f0.key0 NEW");
        quick("set", "REST", NOTHING, set);
        cli("put", () -> site.write(1, 0, fill("NEW")), "put " + FILE + " -f DIR/a1/default/f0.yaml");
        quick("put", "REST", NOTHING, () -> send("PUT", PATH, site.toContent(0, 0, "NEW")));
        quick(
                "put",
                "SDK",
                NOTHING,
                () -> files.publish(file, Bytes.utf8(fill(site.toContent(0, 0, "NEW"))), "")
                        .get());
        cli("history", NOTHING, "history ENV");
        get("history", "REST", "envs/ENV/history?limit=20");
        cli("diff", NOTHING, "diff " + FILE);
        get("diff", "REST", PATH + "/diff");
        cli("search", NOTHING, "file search key17 --in ENV");
        get("search", "REST", "search?q=key17&env=ENV");
        get("search without a hit", "REST", "search?q=nowhere&env=ENV");
        cli("apply one change", () -> site.write(2, 0, fill("NEW")), "apply ENV DIR");
        cli("apply all files", NOTHING, "apply NEW DIR --no-diff");
        cli("promote", set, "promote ENV ENV-copy -y");
        quick("promote", "REST", set, () -> send("POST", "envs/ENV-copy/promote", "{\"from\":\"ENV\"}"));
        cli("rollback", set, "rollback " + FILE + " -y");
        quick("rollback", "REST", set, () -> send("POST", PATH + "/rollback?to=1", ""));
        quick("rollback", "SDK", set, () -> files.rollBack(file, 1, "").get());
        cli("instances", NOTHING, "instances ENV/a0");
        get("instances", "REST", APP + "/instances");
        cli("flag list", NOTHING, "flag list ENV/a0");
        cli("flag create", NOTHING, "flag create ENV/a0 NEW");
        cli("flag off", () -> runCli("flag percent ENV/a0 flag0 10"), "flag off ENV/a0 flag0");
        cli(
                "environment pull",
                () -> send("PUT", "envs/ENV/apps/a3/files/f0.yaml/keys/f0.key0", "NEW"),
                "environment pull ENV DIR");
        get(
                "overview",
                "console",
                "attention",
                "problems",
                "envs",
                "envs/ENV/summary",
                "envs/ENV/instances?limit=1",
                "envs/ENV/changes?state=REVIEW",
                "envs/ENV/tune");
        get("application", "console", APP + "/files", APP + "/timeline", APP + "/effective", APP + "/rules");
        get("file", "console", PATH + "?brief=true", PATH + "/gray", PATH + "/releases", PATH + "/blast");
        get("flags", "console", APP + "/files/flags.json", APP + "/flags/usage");
        get("comparison", "console", "envs/ENV-copy/compare?from=ENV");
        quick(
                "start",
                "SDK",
                NOTHING,
                () -> site.sdk
                        .config(InstanceSpec.of(fill("NEW"), site.environment, "a1"))
                        .close());
        List<String> starter = List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-Dspring.context.exit=onRefresh",
                "-cp",
                site.launcher.resolveSibling("../examples/orders/*").toString(),
                "dev.attune.examples.orders.OrdersApplication",
                "--spring.application.name=a1",
                "--attune.environment=" + site.environment,
                "--attune.start.local-copies=false",
                "--spring.config.import=attune:");
        jobs.add(new Job("start", "starter", 1, NOTHING, () -> site.run(starter)));
        return jobs;
    }

    private void cli(String name, Step prepare, String command) {
        jobs.add(new Job(name, "CLI", 1, prepare, () -> runCli(command)));
    }

    private void quick(String name, String through, Step prepare, Step timed) {
        jobs.add(new Job(name, through, 3, prepare, timed));
    }

    private void get(String name, String through, String... paths) {
        quick(name, through, NOTHING, () -> {
            for (String path : paths) send("GET", path, "");
        });
    }

    private void runCli(String command) throws Exception {
        site.run(Stream.concat(
                        Stream.of(site.launcher.toString()),
                        Stream.of(command.split(" ")).map(this::fill))
                .toList());
    }

    private void send(String method, String path, String body) throws Exception {
        site.rest().call(method, "/api/v1/" + fill(path), fill(body));
    }

    private String fill(String text) {
        return text.replace("ENV", site.environment)
                .replace("NEW", "n" + Long.toString(System.nanoTime(), 36))
                .replace("DIR", site.folder.toString());
    }
}
