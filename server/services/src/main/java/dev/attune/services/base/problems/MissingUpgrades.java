package dev.attune.services.base.problems;

import dev.attune.api.health.Finding;
import java.util.List;

/** Finds a proxy that drops the {@code Upgrade} header, by the handshakes that keep arriving without it. Thread-safe; never blocks. */
public final class MissingUpgrades implements ProblemSource {
    public static final String CODE = "upgrade-header-missing";

    // The problem must be listed before the lost connections are reported as deaths.
    private static final int ATTEMPTS_MIN = 3;
    private static final long SPAN_MILLIS_MIN = 5_000;
    private static final long QUIET_MILLIS = 30_000;

    private long attempts;
    private long firstMillis;
    private long lastMillis;

    public synchronized void record(long nowMillis) {
        if (nowMillis - lastMillis > QUIET_MILLIS) {
            attempts = 0;
            firstMillis = nowMillis;
        }
        attempts++;
        lastMillis = nowMillis;
    }

    @Override
    public synchronized List<OpenProblem> find(long nowMillis) {
        if (attempts < ATTEMPTS_MIN
                || lastMillis - firstMillis < SPAN_MILLIS_MIN
                || nowMillis - lastMillis > QUIET_MILLIS) return List.of();
        return List.of(new OpenProblem(
                ProblemScope.CLUSTER,
                Finding.problem(
                        CODE,
                        "",
                        "Clients cannot connect and get no updates: their WebSocket handshakes arrive without the Upgrade header.",
                        "Configure the proxy to forward the headers Upgrade and Connection.")));
    }
}
