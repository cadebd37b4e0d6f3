package dev.attune.e2e.campaign.writes;

import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordingApplication;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** One run of an instance, from its start to its stop or crash. It shares the test's JVM. Thread-safe. */
final class InstanceProcess {
    private static final String ENDED = "the process has ended";

    private final InstanceSockets sockets;
    private final RecordingApplication application;
    private final BooleanSupplier mortal;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private boolean dying;

    /** @param mortal whether a value can still end the process */
    InstanceProcess(InstanceSockets sockets, RecordingApplication application, BooleanSupplier mortal) {
        this.sockets = sockets;
        this.application = application;
        this.mortal = mortal;
    }

    synchronized void load(Map<String, String> values, boolean switched, long startMillis) {
        dying = mortal.getAsBoolean() && RecordingApplication.isFatal(values);
        application.load(values, startMillis);
        if (switched) application.recordEarlySwitch();
    }

    /** Returns whether it has started with a fatal value. */
    synchronized boolean isDying() {
        return dying;
    }

    String validate(Map<String, String> changed) {
        return step(() -> application.validate(changed), ENDED);
    }

    String apply(Map<String, String> changed) {
        long millis = step(() -> application.startApplying(changed), 0L);
        crashIfFatal(changed);
        if (millis > 0) awaitEnd(millis);
        return step(() -> application.finishApplying(changed), ENDED);
    }

    private <T> T step(Supplier<T> code, T ifEnded) {
        sockets.awaitThaw();
        synchronized (this) {
            return ended.isDone() ? ifEnded : code.get();
        }
    }

    private synchronized void crashIfFatal(Map<String, String> values) {
        if (ended.isDone() || !RecordingApplication.isFatal(values) || !mortal.getAsBoolean()) return;
        application.recordDeath(values);
        crash();
    }

    synchronized void crash() {
        record(Kind.CRASHED);
        end();
    }

    synchronized void record(Kind kind) {
        if (!ended.isDone()) application.record(kind);
    }

    /** Closes the sockets first, so that nothing that the SDK does afterwards reaches a node. */
    synchronized void end() {
        sockets.close();
        ended.complete(true);
    }

    /** Returns whether the process has ended within this time. */
    boolean awaitEnd(long millis) {
        return ended.copy()
                .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                .join();
    }

    synchronized Map<String, String> running() {
        return application.running();
    }
}
