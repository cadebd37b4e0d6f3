package dev.attune.examples.demo;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Shows a policy that grows a thread pool when the load rises. */
final class TuningStory {
    private static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: pool, app: orders}
            spec: {preset: executor, mode: auto, envelope: [4, 32]}
            """;
    private static final int DECLARED_WORKERS = 4;
    private static final int LOW_RATE = 21;
    private static final int HIGH_RATE = 56;
    private static final int WAIT_SECONDS_MAX = 150;

    private final DemoWorld world;
    private final DemoApi api;
    private final DemoShell shell;
    private final Transcript transcript;

    TuningStory(DemoWorld world, DemoApi api, DemoShell shell, Transcript transcript) {
        this.world = world;
        this.api = api;
        this.shell = shell;
        this.transcript = transcript;
    }

    void show() throws IOException, InterruptedException {
        transcript.printHeading("Let a tuning policy size the thread pool");
        List<Integer> ports =
                world.instances().stream().map(ServiceInstance::port).toList();
        try (ParcelLoad load = ParcelLoad.start(ports, LOW_RATE)) {
            transcript.printComment("The preset adds threads while tasks wait in the queue, here up to 32.");
            shell.put("demo/orders", "pool.policy", POLICY);
            load.rate(HIGH_RATE);
            transcript.printComment("The load rises to " + HIGH_RATE
                    + " requests per second on each instance. Four threads handle 40.");
            awaitGrowth();
            shell.run("history", "demo", "--key", DemoWorld.WORKERS_KEY, "--limit", "1")
                    .require(DemoWorld.WORKERS_KEY);
            transcript.printComment("Once the extra threads have been idle for a while, the policy removes them.");
        }
    }

    private void awaitGrowth() throws InterruptedException {
        for (int second = 1; second <= WAIT_SECONDS_MAX; second++) {
            TimeUnit.SECONDS.sleep(1);
            int workers = api.readWorkers();
            if (workers <= DECLARED_WORKERS) continue;
            transcript.printComment("After " + second + " s, the policy sets " + workers + " threads.");
            return;
        }
        throw new DemoFailure("the policy did not follow the load");
    }
}
