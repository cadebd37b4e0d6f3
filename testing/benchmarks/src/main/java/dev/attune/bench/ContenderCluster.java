package dev.attune.bench;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/** New processes of one contender on loopback, with a connection. Closing it ends them and removes their data. */
final class ContenderCluster implements AutoCloseable {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(300);

    private static final long ASK_AGAIN_MILLIS = 200;

    private final Contender contender;
    private final Path directory;
    private final List<List<String>> commands = new ArrayList<>();
    // Guarded by itself: an interrupted run ends them from another thread.
    private final List<RunningProcess> processes = new ArrayList<>();
    private final Thread atExit = new Thread(this::end);
    private final List<String> endpoints = new ArrayList<>();
    private final List<Peer> peers = new ArrayList<>();
    private double startMillis;

    private ContenderCluster(Contender contender, Path directory) {
        this.contender = contender;
        this.directory = directory;
    }

    /** Starts {@code size} nodes and waits until the first write is acknowledged. */
    static ContenderCluster start(Contender contender, int size, Path parent) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(parent, contender.name() + "-");
        ContenderCluster cluster = new ContenderCluster(contender, directory);
        try {
            List<Integer> ports = Ports.free(size * Contender.PORTS);
            Runtime.getRuntime().addShutdownHook(cluster.atExit);
            cluster.commands.addAll(contender.commands(ports, directory));
            long begun = System.nanoTime();
            cluster.launch();
            for (int i = 0; i < size; i++) cluster.endpoints.add("127.0.0.1:" + ports.get(Contender.PORTS * i));
            for (int i = 0; i < size; i++) cluster.awaitPort(ports.get(Contender.PORTS * i), begun);
            var unused = cluster.firstAnswer(cluster.endpoints, begun, peer -> peer.put("bench/start", new byte[] {1}));
            cluster.startMillis = (System.nanoTime() - begun) / 1e6;
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void launch() throws IOException {
        synchronized (processes) {
            for (int i = 0; i < commands.size(); i++) processes.add(launch(i));
        }
    }

    private RunningProcess launch(int node) throws IOException {
        return ProcessLauncher.of(commands.get(node))
                .output(directory.resolve("node" + node + ".log"))
                .start();
    }

    static int parsePort(String endpoint) {
        return Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1));
    }

    /** Returns the folder of the nodes' data, which is deleted with the cluster. */
    Path directory() {
        return directory;
    }

    /** Returns the size of the nodes' data. */
    long diskBytes() throws IOException {
        long sum = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path each : files.toList()) {
                try {
                    if (Files.isRegularFile(each)) sum += Files.size(each);
                } catch (NoSuchFileException gone) {
                    // Removed meanwhile.
                }
            }
        }
        return sum;
    }

    /**
     * Kills all nodes, starts them again on their data, and waits for a linearizable read by a new connection.
     *
     * @return milliseconds from the start of the processes to the answer
     */
    double restart(int file, int bytes) throws IOException, InterruptedException {
        for (Peer peer : peers) peer.close();
        peers.clear();
        endProcesses();
        long begun = System.nanoTime();
        launch();
        for (String endpoint : endpoints) awaitPort(parsePort(endpoint), begun);
        int found = firstAnswer(endpoints, begun, peer -> peer.getFile(file));
        if (found != bytes)
            throw new IOException(contender.name() + ": file " + file + ": " + found
                    + " bytes after a restart (expected: " + bytes + ")");
        return (System.nanoTime() - begun) / 1e6;
    }

    /** Kills the leader, and returns when it did so by {@link System#nanoTime}. */
    long killLeader() throws IOException, InterruptedException {
        for (int i = 0; i < endpoints.size(); i++) {
            if (!contender.leads(endpoints.get(i))) continue;
            long killed = System.nanoTime();
            processes.get(i).kill();
            return killed;
        }
        throw new IOException("nobody leads");
    }

    /** Starts the nodes that were killed, and waits until each of them serves a linearizable read. */
    void restartKilled() throws IOException, InterruptedException {
        disconnectOthers();
        for (int i = 0; i < commands.size(); i++) {
            synchronized (processes) {
                if (processes.get(i).isAlive()) continue;
                processes.set(i, launch(i));
            }
            long begun = System.nanoTime();
            awaitPort(parsePort(endpoints.get(i)), begun);
            var unused = firstAnswer(List.of(endpoints.get(i)), begun, peer -> peer.get("bench/start"));
        }
    }

    /** Waits for at most 5 seconds until the nodes together use less than a third of a core. A new JVM compiles for a while. */
    void awaitIdle() throws IOException, InterruptedException {
        for (int i = 0; i < 20; i++) if (measureCores(250) < 1.0 / 3) return;
    }

    /** Waits, and returns how many cores the nodes together used meanwhile. */
    double measureCores(long millis) throws IOException, InterruptedException {
        double before = readCpuSeconds();
        Thread.sleep(millis);
        return (readCpuSeconds() - before) * 1_000 / millis;
    }

    /** Returns the CPU time of all nodes since their start. */
    double readCpuSeconds() throws IOException {
        double seconds = 0;
        for (ProcessStats each : nodes()) seconds += each.processorSeconds();
        return seconds;
    }

    private void awaitPort(int port, long begun) throws IOException, InterruptedException {
        while (true) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
                return;
            } catch (IOException e) {
                patience(begun, e);
                Thread.sleep(2);
            }
        }
    }

    /** Asks by a further client again and again, so that no client's own pause after a refusal counts as the server's time. */
    private <T> T firstAnswer(List<String> nodes, long begun, Function<Peer, CompletableFuture<? extends T>> question)
            throws IOException, InterruptedException {
        CompletableFuture<T> first = new CompletableFuture<>();
        List<Peer> asking = new ArrayList<>();
        try {
            while (true) {
                asking.add(contender.connect(nodes));
                question.apply(asking.get(asking.size() - 1)).thenAccept(first::complete);
                try {
                    return first.get(ASK_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
                } catch (ExecutionException | TimeoutException e) {
                    patience(begun, e);
                }
            }
        } finally {
            connect();
            closeAside(asking);
        }
    }

    /** Some clients take their time to close. */
    private static CompletableFuture<Void> closeAside(List<Peer> peers) {
        return CompletableFuture.allOf(peers.stream()
                .map(each -> CompletableFuture.runAsync(each::close, task -> new Thread(task).start()))
                .toArray(CompletableFuture[]::new));
    }

    /** Ends all connections but the first. */
    void disconnectOthers() {
        List<Peer> others = peers.subList(1, peers.size());
        closeAside(others).join();
        others.clear();
    }

    private void patience(long begun, Exception cause) throws IOException {
        boolean alive = processes.stream().allMatch(RunningProcess::isAlive);
        if (alive && System.nanoTime() - begun < PATIENCE_NANOS) return;
        throw new IOException(
                contender.name() + (alive ? " did not start in time: " : " ended: ") + cause + "\n" + logs(), cause);
    }

    /** The last lines of each node's output. */
    String logs() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < processes.size(); i++)
            text.append("node" + i + ":\n" + processes.get(i).lastLines() + "\n");
        return text.toString();
    }

    /** From the start of the processes to the first acknowledged write. */
    double startMillis() {
        return startMillis;
    }

    /** A further connection, closed with the cluster. */
    Peer connect() throws IOException {
        Peer peer = contender.connect(endpoints);
        peers.add(peer);
        return peer;
    }

    /** Opens a further connection whose keys are config files. It is closed with the cluster. */
    Peer connectForConfig() throws IOException {
        Peer peer = contender.connectForConfig(endpoints);
        peers.add(peer);
        return peer;
    }

    /** Works like {@link #connectForConfig()}, but takes the nodes in turn, so that all systems have the same spread. */
    Peer connectForConfig(int number) throws IOException {
        Peer peer = contender.connectForConfig(List.of(endpoints.get(number % endpoints.size())));
        peers.add(peer);
        return peer;
    }

    /** The first connection. */
    Peer peer() {
        return peers.get(0);
    }

    /** The nodes' processes. */
    List<ProcessStats> nodes() {
        return processes.stream()
                .map(each -> new ProcessStats(Long.toString(each.pid())))
                .toList();
    }

    /** Where clients connect, a {@code host:port} for each node. */
    List<String> endpoints() {
        return List.copyOf(endpoints);
    }

    /** Resident memory of all nodes together, in MiB. */
    double residentMebibytes() throws IOException {
        long kibibytes = 0;
        for (RunningProcess process : processes) {
            for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))) {
                if (line.startsWith("VmRSS:")) kibibytes += Long.parseLong(line.replaceAll("[^0-9]", ""));
            }
        }
        return kibibytes / 1024.0;
    }

    @Override
    public void close() {
        closeAside(peers).join();
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The hook has run or is running: the same as was done here.
        }
    }

    private void end() {
        endProcesses();
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void endProcesses() {
        synchronized (processes) {
            processes.forEach(RunningProcess::kill);
            processes.clear();
        }
    }
}
