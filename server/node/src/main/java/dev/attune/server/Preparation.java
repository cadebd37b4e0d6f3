package dev.attune.server;

import dev.attune.config.record.Records;
import dev.attune.consensus.raft.RaftLog;
import java.util.List;
import java.util.UUID;

/** Sets up libraries on another core while the options are read, which takes about as long. */
final class Preparation {
    private final Thread thread = new Thread(Preparation::prepare, "attune-prepare");

    private Preparation() {}

    static Preparation begin() {
        Preparation preparation = new Preparation();
        preparation.thread.setDaemon(true);
        preparation.thread.start();
        return preparation;
    }

    /** Call this before the node starts: two threads that initialize the same library can deadlock. */
    void await() throws InterruptedException {
        thread.join();
    }

    private static void prepare() {
        Records.read(Records.write(new Sample(List.of(UUID.randomUUID().toString()), 1)), Sample.class);
        RaftLog.loadLibrary();
    }

    private record Sample(List<String> texts, long number) {}
}
