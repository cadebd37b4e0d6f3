package dev.attune.e2e.cluster;

import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Three nodes whose peer connections pass through proxies on loopback, which can drop all data between two of them. Thread-safe. */
final class PeerNetwork implements Closeable {
    // A proxy recognizes the caller by its id in the handshake.
    private static final List<String> IDS = List.of("node-a", "node-b", "node-c");
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final List<ServerSocket> listeners = new ArrayList<>();
    private final Set<Set<String>> cuts = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerCluster cluster;

    /** Prepares the cluster without starting it. */
    PeerNetwork(Path directory) throws IOException {
        cluster = ServerCluster.prepare(0, directory);
        List<String> peers = new ArrayList<>();
        for (String id : IDS) {
            ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
            listeners.add(listener);
            peers.add(id + "=127.0.0.1:" + listener.getLocalPort());
            int port = Ports.free();
            String api = "127.0.0.1:" + Ports.free();
            var node = new ServerProcess(
                    id,
                    directory.resolve(id),
                    RestClient.of(api),
                    List.of("--id", id, "--listen", api, "--peer-listen", "127.0.0.1:" + port),
                    ServerProcess.JvmSetup.forTests());
            node.add("--data-dir", node.dataDirectory().toString());
            cluster.add(node);
            var unused = threads.submit(() -> accept(listener, id, port));
        }
        cluster.withArguments(
                "--peers", String.join(",", peers), "--consensus", System.getProperty("attune.engine", "raft"));
    }

    ServerCluster cluster() {
        return cluster;
    }

    List<ServerProcess> listOthers(ServerProcess node) {
        return cluster.servers().stream().filter(each -> !each.equals(node)).toList();
    }

    void cut(ServerProcess one, ServerProcess other) {
        cuts.add(Set.of(one.id(), other.id()));
    }

    void isolate(ServerProcess node) {
        listOthers(node).forEach(other -> cut(node, other));
    }

    void heal() {
        cuts.clear();
    }

    private Void accept(ServerSocket listener, String id, int port) throws IOException {
        while (true) {
            Socket near = listener.accept();
            var unused = threads.submit(() -> relay(near, id, port));
        }
    }

    private Void relay(Socket near, String id, int port) throws IOException {
        try (near;
                Socket far = new Socket(LOOPBACK, port)) {
            StringBuilder head = new StringBuilder();
            Optional<String> caller = Optional.empty();
            while (caller.isEmpty()) {
                int next = near.getInputStream().read();
                if (next < 0) return null;
                head.append((char) next);
                caller = IDS.stream().filter(each -> head.indexOf(each) >= 0).findFirst();
            }
            Set<String> pair = Set.copyOf(List.of(id, caller.get()));
            far.getOutputStream().write(head.toString().getBytes(StandardCharsets.ISO_8859_1));
            var unused = threads.submit(() -> copy(far, near, pair));
            return copy(near, far, pair);
        }
    }

    /** A connection that has lost data ends after the cut. */
    private Void copy(Socket from, Socket to, Set<String> pair) throws IOException {
        try (to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[16_384];
            boolean lost = false;
            while (true) {
                int count = from.getInputStream().read(buffer);
                boolean cut = cuts.contains(pair);
                if (count < 0 || (lost && !cut)) return null;
                lost = cut;
                if (!cut) to.getOutputStream().write(buffer, 0, count);
            }
        }
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        for (ServerSocket each : listeners) each.close();
        threads.shutdown();
    }
}
