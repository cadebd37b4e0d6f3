package dev.attune.client.session;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Logs why a session gets no updates, once for each outage, and logs its end. Only the timer thread uses it. */
final class OutageLog {

    /** An ordinary failover is over by then. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final BiConsumer<Level, String> log;
    private boolean cutOff;
    private long sinceNanos;
    private boolean logged;
    private boolean loggedRefusal;

    OutageLog(BiConsumer<Level, String> log) {
        this.log = log;
    }

    /** @param refused whether a node refuses the token. That needs a person, so it is logged even after another reason */
    void recordOutage(String reason, boolean refused, long nowNanos) {
        if (!cutOff) sinceNanos = nowNanos;
        cutOff = true;
        if (nowNanos - sinceNanos < GRACE_NANOS || (refused ? loggedRefusal : logged)) return;
        logged = true;
        loggedRefusal = refused;
        log.accept(Level.WARNING, "no updates from Attune (" + reason + "); retrying");
    }

    void recordContact(String node, long nowNanos) {
        if (logged)
            log.accept(
                    Level.INFO,
                    "updates from Attune resumed after " + TimeUnit.NANOSECONDS.toSeconds(nowNanos - sinceNanos)
                            + " s (connected to " + node + ")");
        cutOff = false;
        logged = false;
        loggedRefusal = false;
    }
}
