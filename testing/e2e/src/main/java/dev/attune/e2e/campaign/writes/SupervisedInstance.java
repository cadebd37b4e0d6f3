package dev.attune.e2e.campaign.writes;

import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordingApplication;
import dev.attune.simulator.outcome.WriteWorkload;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs an instance on a thread of its own: it stops, freezes and crashes it at random, breaks its connections, and starts it again. */
final class SupervisedInstance {
    private static final long TICK_MILLIS = 500;
    // A node expects a voter back for five seconds, and this is measured only to a tick.
    private static final long ABSENCE_MILLIS = 5_000 - TICK_MILLIS;
    private static final int TICKS_PER_FAULT = 60;
    // The SDK shows when it is connected, but not when its subscription has resumed.
    private static final long RESUMPTION_MILLIS = 3_000;
    private static final long DRAIN_MILLIS = 5_000;

    private final WorkloadContext context;
    private final EnvironmentLog log;
    private final String firstName;
    private final Random random;
    private final boolean faulty;
    // Null between two processes.
    private volatile @Nullable InstanceProcess current;
    private volatile String name;
    private volatile boolean started;

    /**
     * @param name {@code APPLICATION/ID}
     * @param faulty false if only a value or a deployment can end it
     */
    SupervisedInstance(WorkloadContext context, EnvironmentLog log, String name, Random random, boolean faulty) {
        this.context = context;
        this.log = log;
        this.firstName = name;
        this.name = name;
        this.random = random;
        this.faulty = faulty;
    }

    String name() {
        return name;
    }

    boolean hasStarted() {
        return started;
    }

    /** Returns the values that it runs; none while it is down. */
    Map<String, String> running() {
        InstanceProcess process = current;
        return process == null ? Map.of() : process.running();
    }

    /** Runs until the round ends. */
    void run() throws Exception {
        while (!context.isClosed()) {
            runProcess();
            // A long pause is a scale-down. A short one turns a fatal value into a crash loop.
            context.pause(random.nextLong(random.nextInt(10) == 0 ? 15_000 : 2_000));
            if (context.workload() == WriteWorkload.DEPLOYMENTS && random.nextBoolean())
                name = firstName + "-r" + log.nextNumber();
        }
    }

    private void runProcess() throws Exception {
        long startMillis = context.nowMillis();
        InstanceSockets sockets = context.openSockets();
        var application = new RecordingApplication(name, name.contains("-1"), context::nowMillis, log::add);
        InstanceProcess process = new InstanceProcess(sockets, application, () -> !context.isHealing());
        SdkSubscription client = new SdkSubscription(
                // Orderly stops need no relay, which could delay a goodbye.
                context.workload() == WriteWorkload.DEPLOYMENTS ? context.listEndpoints() : sockets.endpoints(),
                context.token(),
                log.environment() + "/" + name,
                log.isProtected(),
                process::validate,
                process::apply);
        try {
            if (!client.subscribe((values, switched) -> process.load(values, switched, startMillis))) {
                process.crash();
                return;
            }
            if (process.isDying()) {
                die(process, sockets);
                return;
            }
            process.record(Kind.STARTED);
            current = process;
            started = true;
            if (context.workload() == WriteWorkload.DEPLOYMENTS) awaitStop(process);
            else supervise(process, sockets, client::isConnected);
        } finally {
            current = null;
            sockets.onReconnecting(() -> {});
            client.close();
            long deadline = context.nowMillis() + DRAIN_MILLIS;
            while (!sockets.isDrained() && context.nowMillis() < deadline && !process.awaitEnd(10)) {
                // Until the goodbye has been relayed.
            }
            process.end();
        }
    }

    /** A fatal value ends the process a moment after the SDK has loaded it, so the SDK may still reconnect and respond. */
    private void die(InstanceProcess process, InstanceSockets sockets) {
        sockets.onReconnecting(() -> process.record(Kind.RECONNECTING));
        if (random.nextBoolean()) sockets.cut();
        if (!process.awaitEnd(random.nextLong(1_500))) process.crash();
    }

    /** Returns when a short job is done, or when a deployment stops a service. */
    private void awaitStop(InstanceProcess process) throws InterruptedException {
        context.pause(random.nextLong(random.nextInt(3) == 0 ? 1_000 : 15_000));
        while (context.isHealing() && !context.isClosed()) TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        process.record(Kind.STOPPED);
    }

    /** Returns when the process has crashed, or is to stop. */
    private void supervise(InstanceProcess process, InstanceSockets sockets, BooleanSupplier connected)
            throws InterruptedException {
        AtomicLong resumedMillis = new AtomicLong(Long.MAX_VALUE);
        sockets.onReconnecting(() -> {
            resumedMillis.set(context.nowMillis() + RESUMPTION_MILLIS);
            process.record(Kind.RECONNECTING);
        });
        long seenMillis = context.nowMillis();
        boolean wasConnected = false;
        while (!process.awaitEnd(TICK_MILLIS) && !context.isClosed()) {
            if (context.nowMillis() - Math.max(seenMillis, context.lastOutageMillis()) > ABSENCE_MILLIS)
                process.record(Kind.ABSENT);
            // A connection that breaks again at once may never have carried the subscription.
            boolean isConnected = connected.getAsBoolean();
            if (wasConnected && isConnected) seenMillis = context.nowMillis();
            wasConnected = isConnected;
            long dueMillis = resumedMillis.get();
            if (seenMillis > dueMillis && resumedMillis.compareAndSet(dueMillis, Long.MAX_VALUE))
                process.record(Kind.RECONNECTED);
            if (!faulty || context.isHealing() || random.nextInt(TICKS_PER_FAULT) != 0) continue;
            switch (random.nextInt(6)) {
                case 0 -> process.crash();
                case 1 -> {
                    process.record(Kind.FROZEN);
                    sockets.freeze();
                    context.pause(random.nextLong(random.nextInt(8) == 0 ? 40_000 : 5_000));
                    sockets.thaw();
                    process.record(Kind.THAWED);
                }
                case 2 -> {
                    process.record(Kind.STOPPED);
                    return;
                }
                default -> sockets.cut();
            }
        }
    }
}
