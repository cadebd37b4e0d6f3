package dev.attune.client.session;

import dev.attune.model.session.ClientFrame;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the nodes how the process ends, because a closed socket alone counts as a crash. A shutdown hook cannot see the exit code, so it
 * looks at the thread that has begun the shutdown. All clients of a process share one hook. Thread-safe.
 */
public final class Goodbye {
    // Guarded by the class.
    private static final Set<Goodbye> OPEN = new HashSet<>();
    private static final Thread HOOK = new Thread(null, Goodbye::sayAll, "attune-goodbye", 0, false);
    private static final ProcessState PROCESS = new ProcessState();
    private static final UncaughtExceptionWatcher EXCEPTIONS = new UncaughtExceptionWatcher();

    private final Session session;
    private final long startNanos = System.nanoTime();
    // Guarded by this. Null while the process runs.
    private @Nullable Ending ending;

    private enum Ending {
        /** A signal has told it to stop. */
        STOPPED,
        /** Its last thread has ended. */
        FINISHED,
        /** It has called {@code System.exit}, for a reason that is not known. */
        EXITED,
        CRASHED
    }

    /** What is known of the JVM, which all its clients share. Guarded by the class, unless volatile. */
    private static final class ProcessState {
        @Nullable Ending ending;

        volatile boolean exitedInListener;
    }

    private Goodbye(Session session) {
        this.session = session;
    }

    /** Says goodbye for a session when the process ends, unless the result is closed before. */
    public static synchronized Goodbye register(Session session) {
        Goodbye goodbye = new Goodbye(session);
        if (OPEN.isEmpty()) changeHooks(runtime -> runtime.addShutdownHook(HOOK));
        OPEN.add(goodbye);
        session.onStreamClose(goodbye::announceClose);
        EXCEPTIONS.install();
        return goodbye;
    }

    /** Prepares the node for the end of a subscription. Returns false if the node must take that for a crash. */
    private boolean announceClose(Stream voter) {
        Ending how = findEnding();
        if (how == Ending.CRASHED) return false;
        if (how != Ending.STOPPED) sayExiting(voter);
        return true;
    }

    private void sayExiting(Stream voter) {
        session.say(voter, ClientFrame.Exiting::new);
    }

    /** Closes the session's streams, and waits up to a second until the node has seen that. */
    public void close() {
        // A listener that closes its client ends the application because of a change.
        boolean inListener = session.listStreams().stream().anyMatch(Stream::isApplying)
                && runs(Thread.currentThread().getStackTrace(), ListenerQueue.class.getName());
        if (inListener || (findEnding() == null && EXCEPTIONS.hasFailedSince(startNanos)))
            synchronized (this) {
                ending = Ending.CRASHED;
            }
        reportExitInListener();
        awaitBriefly(session.closeStreams());
        synchronized (Goodbye.class) {
            if (OPEN.remove(this) && OPEN.isEmpty()) changeHooks(runtime -> runtime.removeShutdownHook(HOOK));
        }
    }

    private static void sayAll() {
        List<Goodbye> all;
        synchronized (Goodbye.class) {
            all = List.copyOf(OPEN);
        }
        awaitBriefly(CompletableFuture.allOf(all.stream().map(Goodbye::say).toArray(CompletableFuture<?>[]::new)));
    }

    /** The session stays open, because the application's own hooks may still use it. */
    private CompletableFuture<Void> say() {
        reportExitInListener();
        Ending how = findEnding();
        for (Stream each : session.listStreams()) {
            if (!each.isVoter()) continue;
            if (how == Ending.EXITED) sayExiting(each);
            else if (how != Ending.CRASHED) each.stopVoting();
        }
        return session.drain();
    }

    private void reportExitInListener() {
        if (findProcessEnding() == null || !PROCESS.exitedInListener) return;
        // The request for the report follows the update, and may still be on its way.
        awaitBriefly(session.drain());
        session.listStreams().forEach(Stream::reportExit);
    }

    /** Another hook, such as Spring's, may close the client before this one runs. */
    private synchronized @Nullable Ending findEnding() {
        if (ending != null) return ending;
        ending = findProcessEnding();
        if (ending != null && ending != Ending.STOPPED && EXCEPTIONS.hasFailedSince(startNanos))
            ending = Ending.CRASHED;
        if (ending == Ending.EXITED && session.listStreams().stream().anyMatch(Stream::isApplying))
            ending = Ending.CRASHED;
        return ending;
    }

    private static synchronized @Nullable Ending findProcessEnding() {
        // The JVM refuses to change its hooks only during a shutdown.
        if (PROCESS.ending == null && !changeHooks(runtime -> runtime.removeShutdownHook(Thread.currentThread())))
            PROCESS.ending = Thread.getAllStackTraces().values().stream()
                    .filter(stack -> runs(stack, "java.lang.ApplicationShutdownHooks", "runHooks"))
                    .findFirst()
                    .map(Goodbye::classify)
                    .orElse(Ending.EXITED);
        return PROCESS.ending;
    }

    private static Ending classify(StackTraceElement[] initiator) {
        if (runs(initiator, "jdk.internal.misc.Signal")) return Ending.STOPPED;
        PROCESS.exitedInListener = runs(initiator, ListenerQueue.class.getName());
        if (PROCESS.exitedInListener) return Ending.CRASHED;
        return runs(initiator, "java.lang.Runtime", "exit") ? Ending.EXITED : Ending.FINISHED;
    }

    private static boolean runs(StackTraceElement[] stack, String type) {
        return runs(stack, type, "");
    }

    private static boolean runs(StackTraceElement[] stack, String type, String method) {
        return Arrays.stream(stack)
                .anyMatch(each -> each.getClassName().startsWith(type)
                        && each.getMethodName().startsWith(method));
    }

    /** Returns false if the process is shutting down. */
    private static boolean changeHooks(Consumer<Runtime> change) {
        try {
            change.accept(Runtime.getRuntime());
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    private static void awaitBriefly(CompletableFuture<Void> done) {
        try {
            done.get(1, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The node then treats the instance like one that has lost its connection.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
