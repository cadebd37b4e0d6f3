package dev.attune.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A started program with all processes that it starts. On Linux the program leads its own process group, so that
 * processes whose parent has exited are found too. Thread-safe.
 */
public final class ProcessGroup {
    private static final Path PROC = Path.of("/proc");
    private static final List<Path> SETSID = List.of(Path.of("/usr/bin/setsid"), Path.of("/bin/setsid"));
    private static final long POLL_MILLIS = 20;
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    private final Process leader;

    private ProcessGroup(Process leader) {
        this.leader = leader;
    }

    /**
     * Starts the command of {@code builder}.
     *
     * @param detach whether to create a process group, which disconnects the program from the terminal
     */
    static ProcessGroup start(ProcessBuilder builder, boolean detach) throws IOException {
        List<String> command = new ArrayList<>(builder.command());
        if (detach)
            SETSID.stream()
                    .filter(Files::isExecutable)
                    .findFirst()
                    .ifPresent(setsid -> command.add(0, setsid.toString()));
        return new ProcessGroup(builder.command(command).start());
    }

    /** Returns the process that was started. */
    public Process leader() {
        return leader;
    }

    /** Sends a signal such as {@code HUP} to the leader, which decides what its children get. */
    public void signal(String name) throws IOException, InterruptedException {
        if (!leader.isAlive()) return;
        // The shell has kill built in. Small images lack the separate program.
        int status = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "kill -s \"$0\" \"$1\"",
                        name.toUpperCase(Locale.ROOT).replaceFirst("^SIG", ""),
                        Long.toString(leader.pid()))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (status != 0 && leader.isAlive()) throw new IOException("signal: " + name + " could not be sent");
    }

    /** Sends SIGTERM to all processes, and SIGKILL to those that are left after {@code grace}. */
    public void stop(Duration grace) throws InterruptedException {
        Set<ProcessHandle> members = members();
        members.forEach(ProcessHandle::destroy);
        if (!awaitExit(members, grace, false)) awaitExit(members, KILL_TIMEOUT, true);
    }

    private boolean awaitExit(Set<ProcessHandle> members, Duration timeout, boolean kill) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            members.addAll(members());
            members.removeIf(each -> !isRunning(each));
            if (members.isEmpty()) return true;
            if (System.nanoTime() - deadline >= 0) return false;
            if (kill) members.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(POLL_MILLIS);
        }
    }

    Set<ProcessHandle> members() {
        Set<ProcessHandle> members = new LinkedHashSet<>();
        if (leader.isAlive()) {
            members.add(leader.toHandle());
            leader.descendants().forEach(members::add);
        }
        String group = Long.toString(leader.pid());
        if (Files.isDirectory(PROC))
            ProcessHandle.allProcesses()
                    .filter(each -> statField(each, 2).equals(group))
                    .forEach(members::add);
        return members;
    }

    /** A zombie counts as exited: in a container there may be no init process that reaps it. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && !statField(process, 0).equals("Z");
    }

    /** Returns a field of /proc/PID/stat after the program name: 0 is the state, 2 the group. Empty if unreadable. */
    private static String statField(ProcessHandle process, int index) {
        try {
            String stat = Files.readString(PROC.resolve(process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", index + 2);
            return fields.length > index ? fields[index] : "";
        } catch (IOException e) {
            return "";
        }
    }
}
