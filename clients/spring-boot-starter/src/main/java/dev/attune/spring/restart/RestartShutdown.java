package dev.attune.spring.restart;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

/** Drains the application and ends its process, even if a bean or a shutdown hook hangs. Runs only once. Thread-safe. */
public final class RestartShutdown implements Runnable {
    private static final Log LOG = LogFactory.getLog(RestartShutdown.class);
    // EX_TEMPFAIL. A supervisor that restarts only after failures starts the process again too.
    private static final int EXIT_CODE = 75;
    private static final Duration SPRING_PHASE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration DESTROY_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration DISCONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final AtomicBoolean stopping = new AtomicBoolean();
    private final ConfigurableApplicationContext context;
    private final Runnable disconnect;
    private final Duration timeout;
    private volatile Duration drain;

    /** Creates the shutdown. {@code disconnect} tells the server that the process stops, if the context does not get that far. */
    public RestartShutdown(ConfigurableApplicationContext context, Duration drain, Runnable disconnect) {
        this.context = context;
        this.drain = drain;
        this.disconnect = disconnect;
        timeout = findSetting("attune.restart.shutdown-timeout")
                .orElseGet(() -> DESTROY_TIMEOUT
                        .plus(findSetting("spring.lifecycle.timeout-per-shutdown-phase")
                                .orElse(SPRING_PHASE_TIMEOUT))
                        .plus(findSetting("spring.task.execution.shutdown.await-termination-period")
                                .orElse(Duration.ZERO))
                        .plus(findSetting("spring.task.scheduling.shutdown.await-termination-period")
                                .orElse(Duration.ZERO)));
    }

    private BindResult<Duration> findSetting(String key) {
        return Binder.get(context.getEnvironment()).bind(key, Duration.class);
    }

    @Override
    public void run() {
        if (stopping.getAndSet(true)) return;
        try {
            runWithin(timeout, this::refuseTraffic);
            Thread.sleep(drain.toMillis());
            Thread stuck = runWithin(timeout, this::exit);
            runWithin(DISCONNECT_TIMEOUT, () -> giveUp(stuck));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Runtime.getRuntime().halt(EXIT_CODE);
        }
    }

    /** Publishes the state with this object as its source, by which {@link ReadinessGauge} knows an orderly stop. */
    void refuseTraffic() {
        AvailabilityChangeEvent.publish(context, this, ReadinessState.REFUSING_TRAFFIC);
        Duration registryDelay = ServiceRegistrations.deregister(context);
        if (!registryDelay.isZero() && !findSetting("attune.restart.drain").isBound()) drain = registryDelay;
        LOG.info(
                "Restarting: refusing traffic, and exiting with code " + EXIT_CODE + " in " + drain.toSeconds() + " s");
    }

    @SuppressWarnings("SystemExitOutsideMain")
    private void exit() {
        try {
            context.close();
        } finally {
            System.exit(EXIT_CODE);
        }
    }

    private void giveUp(Thread stuck) {
        TimeoutException position = new TimeoutException("the shutdown is waiting here");
        position.setStackTrace(stuck.getStackTrace());
        LOG.warn(
                "The shutdown did not finish in " + timeout.toSeconds()
                        + " s (attune.restart.shutdown-timeout); ending the process",
                position);
        disconnect.run();
    }

    /** Returns the thread of the step, which is still running if the limit has passed. */
    private static Thread runWithin(Duration limit, Runnable step) throws InterruptedException {
        Thread thread = new Thread(step, "attune-shutdown");
        thread.start();
        TimeUnit.MILLISECONDS.timedJoin(thread, limit.toMillis());
        return thread;
    }
}
