package dev.attune.cli.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A program that runs with configuration in its environment and inherits the streams of this process. Thread-safe.
 */
public final class SupervisedProcess {

    private final List<String> command;
    private final boolean pristine;
    private final Duration grace;
    private volatile @Nullable ProcessGroup group;
    private boolean closed;

    /**
     * @param pristine whether the program inherits only PATH from this process
     * @param grace how long the program may take to stop before it is killed
     */
    public SupervisedProcess(List<String> command, boolean pristine, Duration grace) {
        this.command = List.copyOf(command);
        this.pristine = pristine;
        this.grace = grace;
    }

    /** A program that could not be started, with the exit code that shells have for that. */
    public static final class NotStarted extends IOException {
        private static final long serialVersionUID = 1L;

        private final int exit;

        NotStarted(String program, boolean forbidden) {
            super(program + (forbidden ? " cannot be run: permission denied" : ": no such program"));
            this.exit = forbidden ? 126 : 127;
        }

        public int exit() {
            return exit;
        }
    }

    /** Returns the name of the program. */
    public String name() {
        return command.get(0);
    }

    /** Starts the program. Fails with {@link NotStarted} if it is missing or not executable. */
    public synchronized Process start(Map<String, String> variables) throws IOException {
        if (closed) throw new IOException("attune is stopping");
        List<String> words = new ArrayList<>(command);
        words.set(0, locate(name()).toString());
        var builder = new ProcessBuilder(words).inheritIO();
        if (pristine) builder.environment().keySet().retainAll(Set.of("PATH"));
        ShellCommand.setEnvironment(builder, variables);
        // An interactive program needs its terminal. There, the terminal signals the whole foreground group.
        ProcessGroup started = ProcessGroup.start(builder, !readsFromTerminal());
        group = started;
        return started.leader();
    }

    /** Finds the program before it is started, because behind setsid a missing program is only an exit code. */
    private static Path locate(String program) throws NotStarted {
        List<Path> candidates = new ArrayList<>();
        if (program.contains("/")) candidates.add(Path.of(program));
        else
            for (String each :
                    System.getenv().getOrDefault("PATH", "/usr/bin:/bin").split(":", -1))
                candidates.add(Path.of(each, program).toAbsolutePath());
        candidates.removeIf(each -> !Files.isRegularFile(each));
        return candidates.stream()
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new NotStarted(program, !candidates.isEmpty()));
    }

    private static boolean readsFromTerminal() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString().matches("/dev/(pts/|tty|console).*");
        } catch (IOException e) {
            return true;
        }
    }

    /** Stops the program and the processes that it started. Returns when they have exited. */
    public void stop() throws InterruptedException {
        ProcessGroup running = group;
        if (running != null) running.stop(grace);
    }

    /** Stops the program and refuses further starts. */
    public void shutDown() {
        synchronized (this) {
            closed = true;
        }
        try {
            stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until this process exits, if {@link #shutDown} was called. */
    public synchronized void blockIfShutDown() throws InterruptedException {
        while (closed) wait();
    }

    /** Stops tracking the program, so that any processes that it has left behind keep running. */
    public void release() {
        group = null;
    }

    /** Returns the TCP ports on which the program and its child processes listen. */
    public Set<Integer> findListeningPorts() {
        ProcessGroup running = group;
        return running == null ? Set.of() : ListeningPorts.find(running.members());
    }

    /** Sends a signal such as {@code HUP} to the program. */
    public void signal(String name) throws IOException, InterruptedException {
        ProcessGroup running = group;
        if (running != null) running.signal(name);
    }
}
