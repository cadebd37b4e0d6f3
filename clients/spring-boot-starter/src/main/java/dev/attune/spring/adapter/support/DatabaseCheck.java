package dev.attune.spring.adapter.support;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A check that connects to a database, and closes its connection itself. */
@FunctionalInterface
public interface DatabaseCheck {
    /** The reason for which a dry run does not check a key. */
    String SKIPPED = "a dry run does not log in to the database";

    /** Short enough that the rejection reaches a write which waits for it. */
    int TIMEOUT_SECONDS = 5;

    /** Runs the check. */
    void run() throws SQLException;

    /**
     * Runs a check on a thread of its own, because a driver can block for minutes and may ignore every timeout. That thread does not see
     * the values of the release, so bind them first.
     *
     * @throws SQLTimeoutException if the check has not ended in time
     */
    static void runWithTimeout(DatabaseCheck check) throws SQLException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            check.run();
            return true;
        });
        Thread thread = new Thread(task, "attune-database-check");
        thread.setDaemon(true);
        thread.start();
        try {
            task.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new SQLTimeoutException("the database did not respond within " + TIMEOUT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLTimeoutException("the check was interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SQLException refused) throw refused;
            if (e.getCause() instanceof RuntimeException unchecked) throw unchecked;
            throw new IllegalStateException(e.getCause());
        } finally {
            task.cancel(true);
        }
    }
}
