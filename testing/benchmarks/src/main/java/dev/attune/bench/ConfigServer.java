package dev.attune.bench;

import dev.attune.harness.process.ProcessLauncher;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One node of another config server, started from its distribution. The manual's page of benchmarks explains the settings. */
sealed interface ConfigServer extends Contender {
    String JAVA = ProcessLauncher.jdkTool("java");

    /** Throws unless this host has only loopback. Nacos listens on every interface, and no server here checks a password. */
    static void requireIsolation() throws IOException {
        for (NetworkInterface each : NetworkInterface.networkInterfaces().toList())
            if (each.isUp() && !each.isLoopback())
                throw new IllegalArgumentException(
                        "--systems: the other config servers run without authentication, but "
                                + each.getName() + " is up. Open a shell that has only loopback:"
                                + " unshare -rn sh -c 'ip link set lo up && exec bash'");
    }

    @Override
    default boolean supports(Cell.Kind kind) {
        return switch (kind) {
            case START, MEMORY, IDLE_CPU, CONFIG_READS -> true;
            case CONFIG_COLD, CONFIG_CHANGES, CONFIG_WRITES, CONFIG_PROPAGATION -> !(this instanceof Spring);
            default -> false;
        };
    }

    @Override
    default boolean leads(String endpoint) {
        return true;
    }

    /** Nacos with the JVM options of its {@code startup.sh -m standalone -d server}. */
    record Nacos(String name, Path home) implements ConfigServer {
        @Override
        public List<List<String>> commands(List<Integer> ports, Path directory) throws IOException {
            Files.createSymbolicLink(directory.resolve("conf"), home.resolve("conf"));
            return List.of(List.of(
                    "env",
                    "--chdir=" + directory,
                    JAVA,
                    "-Xms512m",
                    "-Xmx512m",
                    "-Xmn256m",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED",
                    "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
                    "--add-opens=java.base/java.util=ALL-UNNAMED",
                    "-Dnacos.standalone=true",
                    "-Dnacos.deployment.type=server",
                    "-Dnacos.home=" + directory,
                    "-Dloader.path=" + home.resolve("plugins"),
                    "-jar",
                    home.resolve("target/nacos-server.jar").toString(),
                    "--spring.config.additional-location="
                            + home.resolve("conf").toUri(),
                    "--logging.config=" + home.resolve("conf/nacos-logback.xml"),
                    "--nacos.server.main.port=" + ports.getFirst(),
                    "--nacos.inetutils.ip-address=127.0.0.1",
                    "--nacos.core.auth.enabled=false",
                    "--nacos.core.auth.admin.enabled=false",
                    "--nacos.core.auth.console.enabled=false"));
        }

        @Override
        public Peer connect(List<String> endpoints) throws IOException {
            return new NacosPeer(endpoints.getFirst());
        }
    }

    /**
     * Apollo's config service and admin service, on a MariaDB of their own. All three processes count.
     *
     * @param home has both services' jars, without a version in their names, and {@code apolloconfigdb.sql}
     */
    record Apollo(String name, Path home) implements ConfigServer {
        private static final int ADMIN_PORT = 8090;

        @Override
        public List<List<String>> commands(List<Integer> ports, Path directory)
                throws IOException, InterruptedException {
            String data = "--datadir=" + directory.resolve("database");
            ProcessLauncher.of("mariadb-install-db", "--no-defaults", data, "--auth-root-authentication-method=normal")
                    .arguments("--extra-file=" + home.resolve("apolloconfigdb.sql"))
                    .runOrFail();
            int databasePort = ports.get(1);
            return List.of(
                    createCommand("configservice", ports.getFirst(), databasePort, directory),
                    createCommand("adminservice", ADMIN_PORT, databasePort, directory),
                    List.of(
                            "/usr/sbin/mariadbd",
                            "--no-defaults",
                            data,
                            "--user=" + System.getProperty("user.name"),
                            "--socket=" + directory.resolve("socket"),
                            "--bind-address=127.0.0.1",
                            "--port=" + databasePort));
        }

        private List<String> createCommand(String service, int port, int databasePort, Path directory) {
            return List.of(
                    JAVA,
                    "-Xmx512m",
                    "-jar",
                    home.resolve("apollo-" + service + ".jar").toString(),
                    "--spring.profiles.active=github,database-discovery",
                    "--spring.datasource.url=jdbc:mysql://127.0.0.1:" + databasePort + "/ApolloConfigDB",
                    "--spring.datasource.username=root",
                    "--spring.datasource.password=",
                    "--spring.datasource.hikari.initialization-fail-timeout=60000",
                    "--config-service.cache.enabled=true",
                    "--logging.file.name=" + directory.resolve(service + ".log"),
                    "--server.address=127.0.0.1",
                    "--server.port=" + port);
        }

        @Override
        public Peer connect(List<String> endpoints) {
            return new ApolloPeer(endpoints.getFirst(), "127.0.0.1:" + ADMIN_PORT);
        }
    }

    /**
     * Spring Cloud Config's server, which reads a local Git repository.
     *
     * @param profile {@code git}, or {@code native} to read the repository as a plain folder
     */
    record Spring(String name, Path home, String profile, Path repository) implements ConfigServer {
        @Override
        public List<List<String>> commands(List<Integer> ports, Path directory)
                throws IOException, InterruptedException {
            ProcessLauncher.of("git", "init", "--initial-branch=main", repository.toString())
                    .runOrFail();
            return List.of(List.of(
                    JAVA,
                    "-Xmx512m",
                    "-cp",
                    home + ":" + home + "/*",
                    "SpringServer",
                    "--spring.profiles.active=" + profile,
                    "--spring.cloud.config.server.git.uri=" + repository.toUri(),
                    "--spring.cloud.config.server.native.search-locations=" + repository.toUri(),
                    "--logging.level.root=WARN",
                    "--server.tomcat.max-keep-alive-requests=-1",
                    "--server.address=127.0.0.1",
                    "--server.port=" + ports.getFirst()));
        }

        @Override
        public Peer connect(List<String> endpoints) {
            return new SpringConfigPeer(endpoints.getFirst(), repository);
        }
    }
}
