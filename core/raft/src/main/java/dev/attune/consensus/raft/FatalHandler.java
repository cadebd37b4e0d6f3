package dev.attune.consensus.raft;

/** Called once if the member cannot continue, for instance after a failed fsync (G6): the process should exit. */
@FunctionalInterface
public interface FatalHandler {
    /** Called on a thread of its own; the member no longer acknowledges, votes or serves. */
    void fatal(String reason, Throwable cause);
}
