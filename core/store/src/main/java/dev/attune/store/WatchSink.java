package dev.attune.store;

/**
 * Receives one watcher's messages. It is called by the thread that advances the hub, and must not block.
 *
 * <p>A sink buffers a limited number of bytes. When it is full, it refuses messages, and the watcher continues from
 * history after the host calls {@link WatchHub#resume} (W11). No message is ever dropped.
 */
@FunctionalInterface
public interface WatchSink {
    /** Accepts the message, or returns false if the sink is full. */
    boolean offer(WatchMessage message);
}
