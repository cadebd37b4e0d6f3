package dev.attune.examples.demo;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** Shows a policy that grows a thread pool when the load rises, and shrinks it afterwards. */
final class TuningStory {
    private static final String POLICY =
            """
            kind: TuningPolicy
            metadata: {name: pool, app: orders}
            spec:
              mode: auto
              key: spring.task.execution.pool.core-size
              envelope: [2, 32]
              goal:  # 7 requests per second for each thread, which can handle 10
                metric: (rate(packing_parcels_total, 2s) + rate(packing_refused_total, 2s))
                  / sum(packing_workers, 2s)
                track: 7
                model: log
                gain: -1
              limits: {tick: 1s, maxStep: 100%, cooldown: 1s, perHour: 60, minCoverage: 50%}
            """;
    private static final int LOW_RATE = 21;
    private static final int HIGH_RATE = 56;
    private static final int PHASE_SECONDS_MAX = 150;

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
            transcript.printComment(
                    "The pool gets its first requests now, so there are no metrics to test the policy on.");
            shell.put("demo/orders", "pool.policy", POLICY);
            load.rate(HIGH_RATE);
            transcript.printComment("The load rises to " + HIGH_RATE + " requests per second on each instance.");
            int peak = awaitWorkers(workers -> workers >= 7);
            load.rate(LOW_RATE);
            transcript.printComment("The load falls to " + LOW_RATE + " requests per second.");
            awaitWorkers(workers -> workers > 0 && workers < peak);
            shell.run("get", DemoWorld.ADDRESS);
        }
    }

    private int awaitWorkers(IntPredicate expected) throws InterruptedException {
        int workers = api.readWorkers();

        for (int second = 1; second <= PHASE_SECONDS_MAX; second++) {
            TimeUnit.SECONDS.sleep(1);
            int now = api.readWorkers();
            if (now > 0 && now != workers) {
                transcript.printComment("After " + second + " s, the policy sets " + now + " threads.");
                workers = now;
            }
            if (expected.test(workers)) return workers;
        }
        throw new DemoFailure("the policy did not follow the load: " + workers + " threads");
    }
}
