package dev.attune.bench;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The servers whose protocols the facades speak, one process each on loopback. Closing ends them. */
final class RealServers implements AutoCloseable {
    private static final int PORTS_EACH = 10;

    private final Path work;
    private final int firstPort;
    private final List<RunningProcess> processes = new ArrayList<>();
    private final Map<Dialect, Integer> ports = new EnumMap<>(Dialect.class);

    RealServers(Path work, int firstPort) {
        this.work = work;
        this.firstPort = firstPort;
    }

    /** Of those that were started. */
    Map<Dialect, Integer> ports() {
        return Map.copyOf(ports);
    }

    private int port(Dialect dialect) {
        return firstPort + PORTS_EACH * dialect.ordinal();
    }

    /** One server that keeps its data on disk, and speaks to nobody else. */
    void consul(Path binary) throws IOException {
        int port = port(Dialect.CONSUL);
        String settings = "disable_update_check = true limits { http_max_conns_per_client = 20000 }"
                + String.format(
                        Locale.ROOT,
                        " ports { http = %d server = %d serf_lan = %d serf_wan = -1 dns = -1 grpc = -1 }",
                        port,
                        port + 1,
                        port + 2);
        start(
                Dialect.CONSUL,
                List.of(
                        binary.toString(),
                        "agent",
                        "-server",
                        "-bootstrap",
                        "-bind=127.0.0.1",
                        "-data-dir=" + work.resolve("consul"),
                        "-hcl=" + settings));
    }

    void etcd(Path binary) throws IOException {
        int port = port(Dialect.ETCD);
        start(
                Dialect.ETCD,
                new Contender.Etcd("etcd", binary, EtcdPeer::new)
                        .commands(List.of(port, port + 1, port + 2), work.resolve("etcd"))
                        .get(0));
    }

    private void start(Dialect dialect, List<String> command) throws IOException {
        processes.add(ProcessLauncher.of(command)
                .output(work.resolve(dialect.label() + ".log"))
                .start());
        ports.put(dialect, port(dialect));
    }

    @Override
    public void close() {
        processes.forEach(RunningProcess::kill);
    }
}
