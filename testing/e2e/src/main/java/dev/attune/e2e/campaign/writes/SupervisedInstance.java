package dev.attune.e2e.campaign.writes;

import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordingApplication;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs an instance on a thread of its own: it stops, freezes and crashes it at random, and starts it again. */
final class SupervisedInstance {
    private static final long TICK_MILLIS = 500;
    // A node expects a voter back for five seconds, and this is measured only to a tick.
    private static final long ABSENCE_MILLIS = 5_000 - TICK_MILLIS;
    private static final int TICKS_PER_FAULT = 120;

    private final WorkloadContext context;
    private final EnvironmentLog log;
    private final String name;
    private final SdkVersion sdk;
    private final Random random;
    private final boolean faulty;
    // Null between two processes.
    private volatile @Nullable InstanceProcess current;

    /**
     * @param name {@code APPLICATION/ID}
     * @param faulty false if only a value can end it
     */
    SupervisedInstance(
            WorkloadContext context, EnvironmentLog log, String name, SdkVersion sdk, Random random, boolean faulty) {
        this.context = context;
        this.log = log;
        this.name = name;
        this.sdk = sdk;
        this.random = random;
        this.faulty = faulty;
    }

    String name() {
        return name;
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
            context.pause(random.nextLong(500, 4_000));
        }
    }

    private void runProcess() throws Exception {
        long startMillis = context.nowMillis();
        InstanceSockets sockets = context.openSockets();
        var application = new RecordingApplication(name, name.contains("-1"), context::nowMillis, log::add);
        InstanceProcess process = new InstanceProcess(sockets, application, () -> !context.isHealing());
        SdkVersion.Client client = sdk.connect(
                sockets.endpoints(),
                context.token(),
                log.environment() + "/" + name,
                process::validate,
                process::apply);
        try {
            if (!client.subscribe().test(values -> process.load(values, startMillis))) {
                process.crash();
                return;
            }
            process.record(Kind.STARTED);
            current = process;
            sockets.onReconnecting(() -> process.record(Kind.RECONNECTING));
            supervise(process, sockets, client.connected());
        } finally {
            current = null;
            client.connection().close();
            process.end();
        }
    }

    /** Returns when the process has crashed, or is to stop. */
    private void supervise(InstanceProcess process, InstanceSockets sockets, BooleanSupplier connected)
            throws InterruptedException {
        long seenMillis = context.nowMillis();
        boolean wasConnected = false;
        while (!process.awaitEnd(TICK_MILLIS) && !context.isClosed()) {
            if (context.nowMillis() - Math.max(seenMillis, context.lastOutageMillis()) > ABSENCE_MILLIS)
                process.record(Kind.ABSENT);
            // A connection that breaks again at once may never have carried the subscription.
            boolean isConnected = connected.getAsBoolean();
            if (wasConnected && isConnected) seenMillis = context.nowMillis();
            wasConnected = isConnected;
            if (!faulty || context.isHealing() || random.nextInt(TICKS_PER_FAULT) != 0) continue;
            switch (random.nextInt(3)) {
                case 0 -> process.crash();
                case 1 -> {
                    process.record(Kind.FROZEN);
                    sockets.freeze();
                    context.pause(random.nextLong(random.nextInt(8) == 0 ? 40_000 : 5_000));
                    sockets.thaw();
                    process.record(Kind.THAWED);
                }
                default -> {
                    process.record(Kind.STOPPED);
                    return;
                }
            }
        }
    }
}
