package dev.attune.e2e.campaign.site;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** What faults need from a workload. Their threads call it; after a failure, the fault is skipped. */
public interface StoreAccess {
    /** Writes a key that no checker reads, and returns the revision. */
    long write(Duration timeout) throws IOException, InterruptedException, TimeoutException;

    /** Compacts most of the store's history. */
    void compact() throws IOException, InterruptedException, TimeoutException;
}
