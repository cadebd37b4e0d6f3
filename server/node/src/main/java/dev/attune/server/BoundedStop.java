package dev.attune.server;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Runs a shutdown that may fail or hang, and reports the outcome. */
final class BoundedStop {
    private BoundedStop() {}

    /** Returns the failure, or empty on success. The message of a timeout contains a thread dump. */
    static Optional<Throwable> run(Runnable stop, Duration atMost) {
        FutureTask<Boolean> stopping = new FutureTask<>(stop, true);
        Thread thread = new Thread(stopping, "attune-stop");
        thread.setDaemon(true);
        thread.start();
        try {
            stopping.get(atMost.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.ofNullable(e.getCause());
        } catch (TimeoutException e) {
            return Optional.of(new TimeoutException("not stopped after " + atMost.toSeconds() + " s" + threads()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(e);
        }
    }

    private static String threads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .map(each -> Arrays.stream(each.getValue())
                        .map(frame -> "\n\tat " + frame)
                        .collect(Collectors.joining("", "\n" + each.getKey().getName(), "")))
                .sorted()
                .collect(Collectors.joining());
    }
}
