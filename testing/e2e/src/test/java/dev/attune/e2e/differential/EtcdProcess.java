package dev.attune.e2e.differential;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.ports.Ports;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A single etcd on this machine with an empty data directory. */
final class EtcdProcess implements AutoCloseable {

    private final RunningProcess process;
    private final ManagedChannel channel;

    private final Path log;
    private final String url;

    private EtcdProcess(RunningProcess process, ManagedChannel channel, Path log, String url) {
        this.url = url;
        this.log = log;
        this.process = process;
        this.channel = channel;
    }

    static EtcdProcess start(Path directory) throws IOException {
        List<Integer> ports = Ports.free(2);
        String client = "http://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        ProcessLauncher launcher = ProcessLauncher.of(
                "etcd",
                "--data-dir=" + directory.resolve("data"),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        Path log = directory.resolve("etcd.log");
        RunningProcess process = launcher.output(log).start();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", ports.get(0))
                .usePlaintext()
                .maxInboundMessageSize(64 << 20)
                .build();
        return new EtcdProcess(process, channel, log, client);
    }

    /** The end of its log when it has died by itself, else empty. */
    String causeOfDeath() throws IOException {
        if (process.isAlive()) return "";
        List<String> lines = Files.readAllLines(log);
        lines.removeIf(line -> !line.contains("panic") && !line.contains("unexpected"));
        return String.join("\n", lines);
    }

    String url() {
        return url;
    }

    ManagedChannel channel() {
        return channel;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        process.kill();
    }
}
