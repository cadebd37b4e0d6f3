package dev.attune.bench.tuning;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.model.config.InstanceSpec;
import dev.attune.ports.CrashableLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** An SDK instance that reports simulated HTTP requests, harmed by the fault that its configuration names. Thread-safe. */
final class GuardedInstance implements AutoCloseable {
    static final String FLAG = "recommendations.enabled";

    private static final double USUAL_MILLIS = 100;
    private static final double USUAL_ERROR_SHARE = 0.002;

    private final CrashableLink link;
    private final AttuneClient client;
    private final Config config;
    private volatile boolean running = true;
    private volatile boolean recommenderDown;

    /** The harm that a release does. */
    enum Harm {
        NONE,
        SERVER_ERRORS,
        CLIENT_ERRORS,
        SLOWER,
        HANG,
        CRASH
    }

    GuardedInstance(TuningNode node, String environment, String id) throws IOException {
        link = new CrashableLink(node.endpoint());
        client = node.connect(link.endpoint());
        config = client.config(InstanceSpec.of(id, environment, TuningNode.APPLICATION));
    }

    void serve(SplittableRandom random) {
        if (!running) return;
        double millis = USUAL_MILLIS * Math.exp(0.4 * random.nextGaussian());
        double luck = random.nextDouble();
        int status = luck < (isFlagOn() && recommenderDown ? 1 : USUAL_ERROR_SHARE) ? 500 : 200;
        switch (config.getEnum("harm", Harm.class, Harm.NONE)) {
            case NONE -> report(status, millis);
            case SERVER_ERRORS -> report(luck < 0.2 ? 500 : status, millis);
            case CLIENT_ERRORS -> report(luck < 0.35 ? 403 : status, millis);
            case SLOWER -> report(status, 1.5 * millis);
            case HANG -> {
                // A request is measured when it ends.
            }
            case CRASH -> crash();
        }
    }

    private void report(int status, double millis) {
        config.signals()
                .timer("http.server.requests", "uri", "/order", "status", Integer.toString(status))
                .record((long) (millis * 1_000), TimeUnit.MICROSECONDS);
    }

    private void crash() {
        running = false;
        try {
            link.crash();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes all requests fail while the flag is on. */
    void breakRecommender() {
        recommenderDown = true;
    }

    boolean isFlagOn() {
        return config.getBoolean(FLAG, true);
    }

    /** Returns the number that the content of each release has. */
    int sequence() {
        return config.getInt("sequence", 0);
    }

    boolean isRunning() {
        return running;
    }

    /** Leaves gracefully. */
    @Override
    public void close() throws IOException {
        running = false;
        client.close();
        link.close();
    }
}
