package dev.attune.server;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shuts the process down gracefully on request, and immediately when the node fails. */
final class NodeProcessLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcessLifecycle.class);

    // Below the minute after which systemd and the Kubernetes manifest kill, so that the log says why.
    private static final Duration STOP_MAX = Duration.ofSeconds(45);

    private final int fatalExit;
    private volatile Runnable close = () -> {};
    private volatile Runnable renew = () -> {};
    private final AtomicBoolean stopping = new AtomicBoolean();

    NodeProcessLifecycle(int fatalExit) {
        this.fatalExit = fatalExit;
        boolean followed = ProcessSignals.on("TERM", () -> end("TERM")) && ProcessSignals.on("INT", () -> end("INT"));
        if (!followed) Runtime.getRuntime().addShutdownHook(new Thread(() -> stop("any"), "attune-stop"));
        ProcessSignals.on("HUP", () -> {
            LOG.info("event=hang-up next=\"look for replaced certificates; other settings need a restart\"");
            renew.run();
        });
    }

    /** Halts the process, unless it is already stopping: components may fail during a shutdown. */
    void fatal(Throwable cause) {
        if (!stopping.get()) Runtime.getRuntime().halt(fatalExit);
    }

    /**
     * Sets the signal handlers. Signals that arrive earlier run neither of them.
     *
     * @param stop called once, when the process is asked to stop
     * @param reread called on SIGHUP, to reload files
     */
    void follow(Runnable stop, Runnable reread) {
        close = stop;
        renew = reread;
    }

    private void end(String signal) {
        Runnable ending = () -> {
            if (stop(signal)) System.exit(0);
        };
        BoundedStop.run(ending, STOP_MAX).ifPresent(failure -> {
            LOG.error("event=stop-failed next=\"the process ends at once; no acknowledged write is lost\"", failure);
            Runtime.getRuntime().halt(fatalExit);
        });
    }

    private boolean stop(String signal) {
        if (!stopping.compareAndSet(false, true)) return false;
        LOG.info("event=stopping signal={}", signal);
        close.run();
        LOG.info("event=stopped");
        return true;
    }
}
