package dev.attune.server.session;

import dev.attune.http.metrics.MetricsText;
import java.util.concurrent.atomic.LongAdder;

/** Counts the frames of all SDK sessions of a node. Thread-safe. */
public final class SessionMetrics {
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();

    void countReceived() {
        received.increment();
    }

    void countSent(int frames) {
        sent.add(frames);
    }

    public void writeTo(MetricsText out) {
        out.counter("attune_session_frames_received_total", "Frames from SDK clients", received.sum());
        out.counter("attune_session_frames_sent_total", "Frames to SDK clients", sent.sum());
    }
}
