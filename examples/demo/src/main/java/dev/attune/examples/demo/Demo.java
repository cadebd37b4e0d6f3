package dev.attune.examples.demo;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Starts three nodes and three instances of a service as local processes, and runs a user's commands against them.
 * With {@code --check}, it exits with code 0 if each step had its outcome. Otherwise everything stays up until Ctrl-C.
 */
public final class Demo {
    private static final String USAGE = "usage: attune demo [--check] [--no-tour] [--consensus raft|paxos]";
    private static final List<String> ENGINES = List.of("raft", "paxos");

    private final DemoWorld world;
    private final DemoApi api;
    private final DemoTimeouts timeouts = new DemoTimeouts();
    private final Transcript transcript = new Transcript(System.out, Boolean.getBoolean("attune.interactive"));

    private Demo(DemoWorld world) {
        this.world = world;
        this.api = new DemoApi(world.nodes(), world.token());
    }

    /** Runs the story. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (List.of(arguments).contains("--help") || List.of(arguments).contains("-h")) {
            System.out.println(USAGE
                    + "\nStarts three nodes and sample services, and shows what Attune does with them."
                    + "\nWith --check it then exits: with code 0 if every step worked, else with 1."
                    + "\nWith --no-tour it only starts them, for the guides to the console and to rollouts.");
            return;
        }
        var rest = new ArrayList<>(List.of(arguments));
        boolean check = rest.remove("--check");
        boolean tour = !rest.remove("--no-tour");
        String engine = "raft";
        if (rest.size() == 2 && rest.get(0).equals("--consensus")) {
            engine = rest.get(1);
            rest.clear();
        }
        if (!rest.isEmpty() || !ENGINES.contains(engine)) {
            System.err.println(USAGE);
            System.exit(2);
        }
        System.exit(run(check, tour, engine));
    }

    private static int run(boolean check, boolean tour, String engine) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        DemoWorld world = DemoWorld.start(engine);
        // Also on Ctrl-C: nothing is left behind.
        var toldAll = new AtomicBoolean();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            closeQuietly(world);
                            // Whoever ends it after its end has seen it through.
                            if (toldAll.get()) Runtime.getRuntime().halt(0);
                        },
                        "demo-cleanup"));
        try {
            var demo = new Demo(world);
            demo.show(begun, tour);
            toldAll.set(true);
            if (!check) demo.stayUp();
            return 0;
        } catch (DemoFailure e) {
            say("");
            say("✗ " + e.getMessage());
            if (!check) say("  The logs are in " + world.folder() + " until Ctrl-C.");
            if (!check) new CountDownLatch(1).await();
            return 1;
        }
    }

    private void show(long begun, boolean tour) throws IOException, InterruptedException {
        var shell = new DemoShell(world, transcript, timeouts);
        transcript.printHeading("Start three nodes, store a file, and start three instances of a Spring Boot service");
        shell.await("the cluster", () -> {
            for (NodeProcess node : world.nodes())
                if (!node.isAlive()) throw new DemoFailure(node.id() + " has exited");
            return api.findLeader().isPresent() && api.haveSameState();
        });
        shell.put(
                "demo/orders",
                DemoWorld.FILE,
                "prices: {currency: EUR, discount-percent: 0}\n" + DemoWorld.WORKERS_KEY + ": 4\n");
        world.startInstances();
        for (ServiceInstance each : world.instances()) each.awaitReady(timeouts.deadlineNanos());
        for (ServiceInstance each : world.instances())
            shell.await(each.id() + " to load the file", () -> !each.releases().isEmpty());
        transcript.printComment("orders-1, orders-2 and orders-3 are up, and get requests from now on.");
        timeouts.started(Duration.ofNanos(System.nanoTime() - begun));
        if (!tour) return;

        new ReleaseStory(world, api, shell, transcript).show();
        new TuningStory(world, api, shell, transcript).show();
        new ProtocolStory(world, shell, transcript).show();
        say("\n✓ Done in " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun) + " s.");
    }

    private void stayUp() throws IOException, InterruptedException {
        say("\nEverything stays up until Ctrl-C.");
        say("Console: " + world.nodes().get(0).endpoint() + "/console/");
        say("Token of ann (administrator): " + api.createToken("ann", "admin"));
        say("Token of bob (publisher): " + api.createToken("bob", "publisher"));
        say("Try it from another terminal:");
        say("  export PATH=" + Transcript.quote(System.getProperty("attune.home") + "/bin") + ":$PATH");
        say("  export ATTUNE_ENDPOINTS=" + world.endpointList());
        say("  export ATTUNE_TOKEN_FILE=" + world.tokenFile());
        say("  attune instances demo/orders");
        say("  attune set " + DemoWorld.ADDRESS + " prices.discount-percent 42");
        say("Logs: " + world.folder());
        while (true) {
            for (ServiceInstance each : world.instances()) each.keepServing();
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private static void say(String line) {
        System.out.println(line);
        System.out.flush();
    }

    private static void closeQuietly(DemoWorld world) {
        try {
            world.close();
        } catch (IOException | java.io.UncheckedIOException e) {
            System.err.println("could not remove " + world.folder() + ": " + e.getMessage());
        }
    }
}
