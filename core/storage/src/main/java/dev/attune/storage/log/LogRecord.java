package dev.attune.storage.log;

/**
 * One entry of the durable log.
 *
 * @param index the position; a record replaces an existing one at the same index
 * @param term the Raft term or Paxos ballot in which it was accepted
 * @param kind a type that the engine defines, 0..127. Kinds from {@link #SPECIAL_KIND} on must be rare, because the log
 *     lists their entries ({@link DurableLog#special})
 * @param payload opaque; must not be modified afterwards
 */
public record LogRecord(long index, long term, int kind, byte[] payload) {
    /** The first kind that the log lists. */
    public static final int SPECIAL_KIND = 2;

    public LogRecord {
        if (index < 1) throw new IllegalArgumentException("index: " + index + " (expected: >= 1)");
        if (kind < 0 || kind > 127) throw new IllegalArgumentException("kind: " + kind + " (expected: 0..127)");
    }
}
