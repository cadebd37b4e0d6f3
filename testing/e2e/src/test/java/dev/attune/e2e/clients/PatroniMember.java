package dev.attune.e2e.clients;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** One Patroni process with its PostgreSQL server, on free loopback ports. Both run as the user {@code postgres}. */
final class PatroniMember implements AutoCloseable {
    // Outside the test's own directory, which only root may enter.
    private final Path directory = Files.createTempDirectory("attune-patroni");
    private final int restPort = Ports.free();
    private final int sqlPort = Ports.free();
    private final Path programs = findPrograms();
    private final RunningProcess process;

    /** @param store the section of Patroni's configuration that names etcd or Consul */
    PatroniMember(String scope, String name, String store) throws IOException {
        // 20 seconds is the shortest TTL that Patroni supports.
        Path configuration = Files.writeString(directory.resolve("patroni.yml"), """
                scope: %1$s
                name: %2$s
                %3$s
                restapi: {listen: '127.0.0.1:%4$s', connect_address: '127.0.0.1:%4$s'}
                watchdog: {mode: 'off'}
                bootstrap:
                  dcs: {ttl: 20, loop_wait: 2, retry_timeout: 9, maximum_lag_on_failover: 1000000000}
                  initdb: [no-sync, {auth: trust}, {locale: C}]
                postgresql:
                  listen: 127.0.0.1:%5$s
                  connect_address: 127.0.0.1:%5$s
                  data_dir: %6$s/data
                  pgpass: %6$s/pgpass
                  bin_dir: %7$s
                  basebackup: [no-sync, {checkpoint: fast}]
                  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
                  parameters: {unix_socket_directories: '', fsync: 'off', shared_buffers: 8MB, dynamic_shared_memory_type: mmap}
                """.formatted(
                        scope, name, store, restPort, sqlPort, directory, programs));
        for (Path each : List.of(directory, configuration))
            Files.setOwner(
                    each, each.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        process = ProcessLauncher.of(
                        "setpriv",
                        "--reuid=postgres",
                        "--regid=postgres",
                        "--clear-groups",
                        "patroni",
                        configuration.toString())
                .cleanEnvironment()
                .in(directory)
                .start();
    }

    private static Path findPrograms() throws IOException {
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
        }
    }

    /** Returns whether Patroni reports this role, {@code primary} or {@code replica}. */
    boolean hasRole(String role) throws InterruptedException {
        return RestClient.of("127.0.0.1:" + restPort).tryGet("/" + role).isPresent();
    }

    /** Returns the output of the statements, including errors. */
    String query(String sql) throws IOException, InterruptedException {
        return ProcessLauncher.of(
                        programs.resolve("psql").toString(),
                        "-qAtX",
                        "--host=127.0.0.1",
                        "--port=" + sqlPort,
                        "--username=postgres",
                        "--command=" + sql)
                .run()
                .text()
                .strip();
    }

    String lastLines() {
        return process.lastLines();
    }

    /** Kills Patroni, so that it cannot release its lock, and stops PostgreSQL, which is not its child process. */
    void kill() throws IOException {
        process.kill();
        try {
            ProcessLauncher.of(
                            "setpriv",
                            "--reuid=postgres",
                            programs.resolve("pg_ctl").toString(),
                            "stop",
                            "--mode=immediate",
                            "--pgdata=data")
                    .in(directory)
                    .run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        kill();
        FileTrees.delete(directory);
    }
}
