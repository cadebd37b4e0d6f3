package dev.attune.signals.series;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the store knows of the request series of one instance, whether or not it records their routes. Not thread-safe. */
final class RequestSender {
    private static final int BASE_BYTES = 200;
    private static final long NEVER = Long.MAX_VALUE;

    /** One series as the instance sends it, with the stored series that it is added to. */
    static final class Source extends Increments {
        final long fingerprint;

        @Nullable Series total;

        @Nullable Series route;

        Source(long fingerprint) {
            this.fingerprint = fingerprint;
        }
    }

    final String instance;
    /** Whether a rollout compares this instance's routes. */
    boolean compared;

    long heardStep;
    long firstStep;
    long routesStoppedStep;

    // Sorted by fingerprint.
    private final List<Source> sources = new ArrayList<>();
    // All routes are known from this step on.
    private long routesFromStep = Long.MIN_VALUE;

    RequestSender(String instance) {
        this.instance = instance;
    }

    /** Returns a 64-bit FNV-1a hash, which stands for the name and labels at a fraction of their size. */
    static long fingerprint(String metric, Map<String, String> labels) {
        long hash = hash(0xcbf29ce484222325L, metric);
        for (Map.Entry<String, String> each : labels.entrySet())
            hash = hash(hash(hash, each.getKey()), each.getValue());
        return hash;
    }

    private static long hash(long before, String text) {
        long hash = (before ^ text.length()) * 0x100000001b3L;
        for (int i = 0; i < text.length(); i++) hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        return hash;
    }

    @Nullable Source find(long fingerprint) {
        int index = search(fingerprint);
        return index < sources.size() && sources.get(index).fingerprint == fingerprint ? sources.get(index) : null;
    }

    Source add(long fingerprint) {
        Source source = new Source(fingerprint);
        sources.add(search(fingerprint), source);
        return source;
    }

    private int search(long fingerprint) {
        int low = 0;
        for (int high = sources.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (sources.get(middle).fingerprint < fingerprint) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    int countSources() {
        return sources.size();
    }

    /** Removes the sources that have been silent since a time, and lets go of removed series. */
    void expire(long millis) {
        sources.removeIf(each -> each.lastAtMillis() < millis);
        for (Source each : sources) {
            if (each.route != null && each.route.removed) each.route = null;
            if (each.total != null && each.total.removed) each.total = null;
        }
    }

    boolean recordsRoutes() {
        return routesFromStep != NEVER;
    }

    boolean hasRoutesFrom(long step) {
        return routesFromStep <= step;
    }

    /** Returns whether the routes have all the history that the totals have. */
    boolean hasAllRoutes() {
        return routesFromStep == Long.MIN_VALUE;
    }

    void stopRoutes(long step) {
        routesFromStep = NEVER;
        routesStoppedStep = step;
    }

    void resumeRoutes() {
        if (!recordsRoutes()) routesFromStep = heardStep + 1;
    }

    void forgetRoutesBefore(long step) {
        routesFromStep = Math.max(routesFromStep, step);
    }

    long bytes() {
        long bytes = BASE_BYTES;
        for (Source each : sources) bytes += each.bytes();
        return bytes;
    }
}
