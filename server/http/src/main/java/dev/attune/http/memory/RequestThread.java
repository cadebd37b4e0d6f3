package dev.attune.http.memory;

import org.jspecify.annotations.Nullable;

/** A thread that may block, and that works for one request at a time. */
public abstract class RequestThread extends Thread {
    /** The request that this thread is working for. Only this thread uses the field. */
    @Nullable RequestMemory request;

    protected RequestThread(Runnable work, String name) {
        super(work, name);
    }
}
