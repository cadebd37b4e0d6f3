package dev.attune.harness.node;

import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A new cluster of server processes on loopback. Closing it kills the processes and keeps their directories. */
public final class ServerCluster implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String LOOPBACK = "127.0.0.1";

    private final Path directory;
    private final String engine;
    private final @Nullable ServerCertificate certificate;
    private final List<ServerProcess> servers = new CopyOnWriteArrayList<>();
    private volatile @Nullable String token;

    private ServerCluster(Path directory, String engine, @Nullable ServerCertificate certificate) {
        this.directory = directory;
        this.engine = engine;
        this.certificate = certificate;
    }

    private static String defaultEngine() {
        return System.getProperty("attune.engine", "raft");
    }

    /** Prepares a cluster without starting it. It uses Raft, or Paxos with {@code -Dattune.engine=paxos}. */
    public static ServerCluster prepare(int size, Path directory) {
        return prepare(size, directory, defaultEngine());
    }

    /** Prepares a cluster with the engine {@code raft} or {@code paxos}. */
    public static ServerCluster prepare(int size, Path directory, String engine) {
        return new ServerCluster(directory, engine, null).addFounders(size, ServerProcess.JvmSetup.forTests());
    }

    /** Prepares a cluster whose nodes serve their API over TLS. */
    public static ServerCluster prepare(int size, Path directory, ServerCertificate certificate) {
        return prepare(size, directory, certificate, ServerProcess.JvmSetup.forTests());
    }

    /** Prepares a cluster whose nodes serve their API over TLS, and run in JVMs with the given setup. */
    public static ServerCluster prepare(
            int size, Path directory, ServerCertificate certificate, ServerProcess.JvmSetup jvm) {
        return new ServerCluster(directory, defaultEngine(), certificate).addFounders(size, jvm);
    }

    /** Prepares a cluster whose nodes run in JVMs with the given setup. */
    public static ServerCluster prepare(int size, Path directory, ServerProcess.JvmSetup jvm) {
        return new ServerCluster(directory, defaultEngine(), null).addFounders(size, jvm);
    }

    /** Prepares a Paxos cluster whose last node is a witness. A witness never reports that it is ready. */
    public static ServerCluster withWitness(int size, Path directory) {
        return prepare(size, directory, "paxos").withArguments("--witnesses", "n" + size);
    }

    /** Returns a cluster of nodes that the caller has prepared, with the token of its administrator. */
    public static ServerCluster of(List<ServerProcess> nodes, Path directory, String token) {
        ServerCluster cluster = new ServerCluster(directory, defaultEngine(), null);
        cluster.servers.addAll(nodes);
        cluster.token = token;
        return cluster;
    }

    /** Adds arguments to every node from its next start on. */
    public ServerCluster withArguments(String... arguments) {
        for (ServerProcess server : servers) server.add(arguments);
        return this;
    }

    /** Adds a node that the caller has prepared. */
    public void add(ServerProcess server) {
        servers.add(server);
    }

    private ServerCluster addFounders(int size, ServerProcess.JvmSetup jvm) {
        List<String> peers = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
            String peerAddress = LOOPBACK + ":" + Ports.free();
            addNode("n" + i, peerAddress, jvm);
            peers.add("n" + i + "=" + peerAddress);
        }
        return size == 1 ? this : withArguments("--peers", String.join(",", peers));
    }

    private ServerProcess addNode(String id, String peerAddress, ServerProcess.JvmSetup jvm) {
        Path home = directory.resolve(id);
        String endpoint = LOOPBACK + ":" + Ports.free();
        List<String> arguments = new ArrayList<>(List.of("--id", id, "--consensus", engine));
        arguments.addAll(List.of("--data-dir", home.resolve("data").toString()));
        arguments.addAll(List.of("--listen", endpoint, "--peer-listen", peerAddress));
        RestClient api = RestClient.of(endpoint);
        if (certificate != null) {
            arguments.addAll(certificate.options());
            api = RestClient.of("https://" + endpoint).withTls(certificate.trust());
        }
        ServerProcess server = new ServerProcess(id, home, api, arguments, jvm);
        servers.add(server);
        return server;
    }

    /** Prepares a node, with further arguments, that joins the running cluster as a learner when it is started. */
    public ServerProcess join(String id, String... further) throws IOException, InterruptedException, TimeoutException {
        Path tokenFile = Files.writeString(directory.resolve(id + ".token"), token() + "\n");
        Files.setPosixFilePermissions(tokenFile, PosixFilePermissions.fromString("rw-------"));
        String members = String.join(",", endpoints());
        ServerProcess server = addNode(id, LOOPBACK + ":" + Ports.free(), ServerProcess.JvmSetup.forTests());
        server.add("--join", members, "--token-file", tokenFile.toString());
        server.add(further);
        return server;
    }

    /** Kills a node and removes it from {@link #servers}. The cluster's membership does not change. */
    public void forget(ServerProcess server) {
        server.kill();
        servers.remove(server);
    }

    /** Starts every node and waits until all are ready. */
    public void start() throws IOException, InterruptedException, TimeoutException {
        for (ServerProcess server : servers) server.start();
        awaitReady();
    }

    /** Waits until all nodes are ready. */
    public void awaitReady() throws InterruptedException, TimeoutException {
        for (ServerProcess server : servers) server.awaitReady(TIMEOUT);
    }

    public List<ServerProcess> servers() {
        return List.copyOf(servers);
    }

    /** Returns the API address of every node as {@code host:port}. */
    public List<String> endpoints() {
        return servers.stream().map(ServerProcess::endpoint).toList();
    }

    /** Returns the administrator's token, which the first leader writes to its data directory. */
    public String token() throws IOException, InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (token == null) {
            for (ServerProcess server : servers) {
                Path file = server.dataDirectory().resolve("admin-token");
                if (Files.exists(file) && Files.size(file) > 0)
                    token = Files.readString(file).strip();
            }
            if (token == null && System.nanoTime() - deadline > 0)
                throw new TimeoutException("no node wrote admin-token");
            if (token == null) Thread.sleep(20);
        }
        return token;
    }

    /** Returns a REST client with the administrator's token for the first running node. */
    public RestClient rest() throws IOException, InterruptedException, TimeoutException {
        for (ServerProcess server : servers) if (server.isAlive()) return server.rest(token());
        throw new IllegalStateException("no node is running");
    }

    /** Makes an environment publish its writes without a vote of the instances. */
    public void publishImmediately(String environment) throws IOException, InterruptedException, TimeoutException {
        rest().call("PUT", "/api/v1/envs/" + environment, "{}");
        rest().call("PUT", "/api/v1/envs/" + environment + "/settings", "{\"strategy\": \"immediate\"}");
    }

    /** Returns the CLI with the administrator's token and the addresses of all nodes. */
    public CliProcess cli() throws IOException, InterruptedException, TimeoutException {
        List<String> addresses = servers.stream().map(ServerProcess::address).toList();
        return new CliProcess(
                directory, Map.of("ATTUNE_ENDPOINTS", String.join(",", addresses), "ATTUNE_TOKEN", token()));
    }

    /** Waits for a node that reports itself as the leader. */
    public ServerProcess leader() throws IOException, InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            for (ServerProcess server : servers) {
                if (!server.isAlive()) continue;
                String body = server.probe("/api/v1/cluster", token());
                if (body != null && JSON.readTree(body).path("role").asString().equals("leader")) return server;
            }
            Thread.sleep(100);
        }
        throw new TimeoutException("no leader after " + TIMEOUT);
    }

    /** Returns a running node that is not the leader. */
    public ServerProcess follower() throws IOException, InterruptedException, TimeoutException {
        ServerProcess leader = leader();
        for (ServerProcess server : servers) if (!server.id().equals(leader.id()) && server.isAlive()) return server;
        throw new IllegalStateException("no follower is running");
    }

    /** Returns the revision and the state hash of each node, for comparison. */
    public List<String> states() throws IOException, InterruptedException, TimeoutException {
        List<String> states = new ArrayList<>();
        for (ServerProcess server : servers) {
            JsonNode status = server.rest(token()).json("GET", "/api/v1/cluster", "");
            states.add(status.path("revision").asLong() + " "
                    + status.path("stateHash").asString());
        }
        return states;
    }

    @Override
    public void close() {
        for (ServerProcess server : servers) server.kill();
    }
}
