package dev.attune.spring.restart;

import dev.attune.client.signal.SignalSource;
import dev.attune.model.signal.Measurement;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.Ordered;

/**
 * Reports whether the readiness probe would pass. It reports nothing until the application has been ready, and nothing once an orderly stop
 * has begun. So 0 means that the application was ready, is not stopping, and is no longer ready.
 *
 * <p>A report never waits for the health indicators: it has the result of the check that the previous report started. Only one check runs at
 * a time. Thread-safe.
 */
public final class ReadinessGauge implements SignalSource, SmartApplicationListener {
    private static final String NAME = "attune_instance_ready";

    private final ApplicationContext context;
    private final Duration interval;
    private final LongSupplier nanoTime;
    private volatile boolean started;
    private volatile boolean stopping;
    private boolean wasReady;
    private boolean groupPasses;
    private @Nullable Future<Boolean> check;
    private long checkBegun;
    private boolean checkTimedOut;

    /** Creates the gauge. {@code interval} is the time between two reports. */
    public ReadinessGauge(ApplicationContext context, Duration interval, LongSupplier nanoTime) {
        this.context = context;
        this.interval = interval;
        this.nanoTime = nanoTime;
    }

    /** The gauge must know of a stop before the readiness state changes, and before a listener delays the stop. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    /** A listener of all events would count as code that may react to any key. */
    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return Stream.of(ApplicationReadyEvent.class, ContextClosedEvent.class, AvailabilityChangeEvent.class)
                .anyMatch(each -> each.isAssignableFrom(type));
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        // The events of child contexts arrive here too.
        if (event instanceof ApplicationReadyEvent ready && context.equals(ready.getApplicationContext()))
            started = true;
        boolean own = context.equals(event.getSource());
        if (event instanceof ContextClosedEvent && own) stopping = true;
        if (event instanceof AvailabilityChangeEvent<?>
                && (event.getSource() instanceof RestartShutdown || (own && isCalledByClose()))) stopping = true;
    }

    /** A web application that closes refuses traffic before it publishes {@link ContextClosedEvent}. */
    private static boolean isCalledByClose() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("doClose")
                        && frame.getClassName().startsWith("org.springframework.boot.")));
    }

    /** The application's own shutdown hooks may refuse traffic before Spring's hook closes the context. */
    private static boolean isJvmStopping() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shutdownInProgress) {
            return true;
        }
    }

    @Override
    public synchronized void collect(Consumer<Measurement> to) {
        if (!started || stopping) return;
        boolean ready = HealthReport.hasReadinessGroup(context) ? pollGroup() : !HealthReport.refusesTraffic(context);
        wasReady |= ready;
        // A stop may have begun meanwhile.
        if (wasReady && !stopping && !isJvmStopping())
            to.accept(new Measurement(NAME, new TreeMap<>(), 0, Measurement.Gauge.of(ready ? 1 : 0)));
    }

    private boolean pollGroup() {
        long now = nanoTime.getAsLong();
        if (check != null && !check.isDone()) {
            // After a delayed report, the next one comes too early to judge the check.
            checkTimedOut |= now - checkBegun > interval.toNanos() * 9 / 10;
            return groupPasses && !checkTimedOut;
        }
        groupPasses = check != null && !checkTimedOut && hasPassed(check);
        check = HealthReport.startReadinessProbe(context);
        checkBegun = now;
        checkTimedOut = false;
        return groupPasses;
    }

    private static boolean hasPassed(Future<Boolean> finished) {
        try {
            return finished.get();
        } catch (ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
