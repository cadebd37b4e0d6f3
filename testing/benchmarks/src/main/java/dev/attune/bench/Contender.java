package dev.attune.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** A system that can be started and driven. */
interface Contender {
    /** How many ports a node is given: for clients, for its peers, and one more for those who need it. */
    int PORTS = 3;

    String name();

    /**
     * The command line of each node of a new cluster, and then of any process that the nodes need.
     *
     * @param ports {@link #PORTS} for each node
     * @param directory on the disk to be measured; exists
     */
    List<List<String>> commands(List<Integer> ports, Path directory) throws IOException, InterruptedException;

    Peer connect(List<String> endpoints) throws IOException;

    /** Returns a connection whose keys are config files. A key-value store uses its keys. */
    default Peer connectForConfig(List<String> endpoints) throws IOException {
        return connect(endpoints);
    }

    /** Returns whether the system takes part in this kind of measurement. */
    default boolean supports(Cell.Kind kind) {
        return true;
    }

    /** Returns whether the node at this address is the leader. */
    boolean leads(String endpoint) throws IOException, InterruptedException;

    /**
     * Attune.
     *
     * @param server the command that starts a node, to which further options can be added
     */
    record Attune(String name, List<String> server, Path tokenFile, String token) implements Contender {
        /** What {@code mvn package} makes, seen from the checkout. */
        static final String LAUNCHER = "dist/target/attune/bin/attune";

        /** Returns the launcher of a built checkout or an unpacked distribution, or the path itself if that is a file. */
        static Path findLauncher(Path build) {
            return Stream.of(build, build.resolve(LAUNCHER), build.resolve("bin/attune"))
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(build.toAbsolutePath()
                            + " (expected: a checkout after mvn package, a distribution, or its bin/attune)"));
        }

        /** As users start it. */
        static Attune launched(String name, Path launcher, List<String> options, Path work) throws IOException {
            List<String> server =
                    new ArrayList<>(List.of("env", "ATTUNE_WAIT_FOR_CACHE=1", "bash", launcher.toString(), "server"));
            server.addAll(options);
            return of(name, server, work);
        }

        /** From this class path, where there is no distribution. */
        static Attune fromClassPath(Path work) throws IOException {
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            return of(
                    "attune",
                    List.of(
                            java,
                            "-XX:+ExitOnOutOfMemoryError",
                            "-XX:+UseSerialGC",
                            "-Xmx512m",
                            "-cp",
                            System.getProperty("java.class.path"),
                            "dev.attune.server.ServerMain"),
                    work);
        }

        /** With a new token, in the file {@code NAME.token} of {@code work}. */
        private static Attune of(String name, List<String> server, Path work) throws IOException {
            byte[] secret = new byte[32];
            new SecureRandom().nextBytes(secret);
            String token = "attune_" + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
            Path file = Files.createFile(
                    work.resolve(name + ".token"),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, token + "\n");
            return new Attune(name, server, file, token);
        }

        @Override
        public boolean leads(String endpoint) throws IOException, InterruptedException {
            return RestClient.of(endpoint).withToken(token).metric("attune_log_leader") == 1;
        }

        @Override
        public List<List<String>> commands(List<Integer> ports, Path directory) {
            List<String> peers = new ArrayList<>();
            for (int i = 0; i < ports.size() / PORTS; i++)
                peers.add("n" + i + "=127.0.0.1:" + ports.get(PORTS * i + 1));
            List<List<String>> commands = new ArrayList<>();
            for (int i = 0; i < peers.size(); i++) {
                List<String> command = new ArrayList<>(server);
                command.addAll(List.of(
                        "--id=n" + i,
                        "--data-dir=" + directory.resolve("n" + i),
                        "--listen=127.0.0.1:" + ports.get(PORTS * i),
                        "--peer-listen=127.0.0.1:" + ports.get(PORTS * i + 1),
                        "--bootstrap-token-file=" + tokenFile));
                if (peers.size() > 1) command.add("--peers=" + String.join(",", peers));
                commands.add(command);
            }
            return commands;
        }

        @Override
        public Peer connect(List<String> endpoints) {
            return new AttunePeer(endpoints, token);
        }

        @Override
        public Peer connectForConfig(List<String> endpoints) {
            return new AttuneConfigPeer(endpoints, token);
        }
    }

    /** Attune's facade for etcd, by etcd's client. */
    record AttuneAsEtcd(Attune attune) implements Contender {
        @Override
        public String name() {
            return attune.name();
        }

        @Override
        public List<List<String>> commands(List<Integer> ports, Path directory) {
            List<Integer> swapped = new ArrayList<>(ports);
            for (int i = 0; i < ports.size(); i += PORTS) Collections.swap(swapped, i, i + 2);
            List<List<String>> commands = attune.commands(swapped, directory);
            for (int i = 0; i < commands.size(); i++)
                commands.get(i)
                        .add("--facade=etcd=127.0.0.1:" + ports.get(PORTS * i) + ",anonymous=" + attune.tokenFile());
            return commands;
        }

        @Override
        public Peer connect(List<String> endpoints) {
            return new EtcdPeer(endpoints);
        }

        @Override
        public boolean leads(String endpoint) throws IOException {
            throw new IOException("the facade does not tell who leads");
        }
    }

    /**
     * etcd with its defaults.
     *
     * @param client decides how a file is stored
     */
    record Etcd(String name, Path binary, Function<List<String>, Peer> client) implements Contender {
        @Override
        public boolean leads(String endpoint) throws IOException, InterruptedException {
            return RestClient.of(endpoint).withToken("none").metric("etcd_server_is_leader") == 1;
        }

        @Override
        public List<List<String>> commands(List<Integer> ports, Path directory) {
            List<String> peers = new ArrayList<>();
            for (int i = 0; i < ports.size() / PORTS; i++)
                peers.add("n" + i + "=http://127.0.0.1:" + ports.get(PORTS * i + 1));
            List<List<String>> commands = new ArrayList<>();
            for (int i = 0; i < peers.size(); i++) {
                String client = "http://127.0.0.1:" + ports.get(PORTS * i);
                String peer = "http://127.0.0.1:" + ports.get(PORTS * i + 1);
                commands.add(List.of(
                        binary.toString(),
                        "--name=n" + i,
                        "--data-dir=" + directory.resolve("n" + i),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=" + String.join(",", peers)));
            }
            return commands;
        }

        @Override
        public Peer connect(List<String> endpoints) {
            return client.apply(endpoints);
        }
    }

    /** ZooKeeper from jars, with its defaults and no limit on connections from one address. */
    record ZooKeeper(String classPath) implements Contender {
        private static final String CONFIGURATION = """
                tickTime=2000
                initLimit=10
                syncLimit=5
                maxClientCnxns=0
                admin.enableServer=false
                clientPortAddress=127.0.0.1
                """;

        @Override
        public String name() {
            return "zookeeper";
        }

        @Override
        public boolean leads(String endpoint) throws IOException {
            try (Socket socket =
                    new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(endpoint.split(":")[1]))) {
                socket.getOutputStream().write("srvr".getBytes(UTF_8));
                return new String(socket.getInputStream().readAllBytes(), UTF_8).contains("Mode: leader");
            }
        }

        @Override
        public List<List<String>> commands(List<Integer> ports, Path directory) throws IOException {
            StringBuilder servers = new StringBuilder();
            int size = ports.size() / PORTS;
            for (int i = 0; size > 1 && i < size; i++)
                servers.append(String.format(
                        Locale.ROOT,
                        "server.%d=127.0.0.1:%d:%d%n",
                        i + 1,
                        ports.get(PORTS * i + 1),
                        ports.get(PORTS * i + 2)));
            List<List<String>> commands = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                Path data = Files.createDirectories(directory.resolve("n" + i));
                Files.writeString(data.resolve("myid"), String.valueOf(i + 1));
                Path file = directory.resolve("n" + i + ".cfg");
                Files.writeString(
                        file,
                        CONFIGURATION + "dataDir=" + data + "\nclientPort=" + ports.get(PORTS * i) + "\n" + servers);
                commands.add(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-cp",
                        classPath,
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        file.toString()));
            }
            return commands;
        }

        @Override
        public Peer connect(List<String> endpoints) throws IOException {
            return new ZooKeeperPeer(endpoints);
        }
    }
}
