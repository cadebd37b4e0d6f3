package dev.attune.e2e.campaign.site;

import dev.attune.harness.node.ClassArchive;
import dev.attune.harness.node.ServerCertificate;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.SystemCommands;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All that one cluster after the other is set up on: hosts, their certificates, a first token, clocks. */
public final class Site {
    /** Hosts of a site: three for a new cluster, the others for nodes that replace them. */
    public static final int HOSTS = 6;

    private final List<Host> hosts;
    private final Setup setup;
    private final ServerCertificate certificate;
    private final Path tokenFile;
    private final String token;
    private final RestClient api;
    private final ClassArchive classes;
    private final @Nullable FaultLibrary faults;

    /**
     * How the nodes run.
     *
     * @param enclosed whether this process has its own namespaces for hosts and disks; otherwise all nodes share the loopback address and the disk
     * @param preload whether clocks can be moved and disks stalled, which needs a C compiler
     * @param tls whether clients use TLS
     * @param options further options of every node
     */
    public record Setup(boolean enclosed, boolean preload, boolean tls, List<String> options) {}

    private Site(
            List<Host> hosts,
            Setup setup,
            ServerCertificate certificate,
            Path tokenFile,
            ClassArchive classes,
            @Nullable FaultLibrary faults)
            throws IOException {
        this.hosts = hosts;
        this.setup = setup;
        this.certificate = certificate;
        this.tokenFile = tokenFile;
        this.token = Files.readString(tokenFile).trim();
        this.classes = classes;
        this.faults = faults;
        this.api = RestClient.of(hosts.get(0).api(setup.tls())).withTls(certificate.trust());
    }

    /**
     * Sets one up.
     *
     * @param directory for certificates, the token and the like
     */
    public static Site build(Path directory, Setup setup)
            throws IOException, InterruptedException, GeneralSecurityException {
        SystemCommands.run("rm", "-rf", directory.toString());
        Files.createDirectories(directory);
        List<Host> hosts = setup.enclosed() ? Lan.build(HOSTS) : Host.onLoopback(HOSTS);
        List<String> subjects = new ArrayList<>();
        for (Host host : hosts) {
            subjects.add("dns:" + host.name());
            if (!subjects.contains("ip:" + host.address())) subjects.add("ip:" + host.address());
        }
        // One for all: making one takes a second.
        ServerCertificate certificate = ServerCertificate.issue(directory, "nodes", String.join(",", subjects));
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        String token = "attune_" + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        Path tokenFile = Files.writeString(directory.resolve("admin-token"), token + "\n");
        Files.setPosixFilePermissions(tokenFile, PosixFilePermissions.fromString("rw-------"));
        FaultLibrary faults = setup.preload() ? new FaultLibrary(directory) : null;
        ClassArchive classes = ClassArchive.ofServer();
        return new Site(hosts, setup, certificate, tokenFile, classes, faults);
    }

    /** What clients trust. */
    public Path authority() {
        return certificate.authority();
    }

    /** The administrator's token of every cluster here. */
    public String token() {
        return token;
    }

    /** Where clients connect; nobody answers yet at hosts that have no node. */
    public List<String> endpoints() {
        return hosts.stream().map(host -> host.api(setup.tls())).toList();
    }

    /** Prepares the nodes of a new cluster. */
    public List<SiteNode> newCluster(String engine, Path directory, int size) throws IOException, InterruptedException {
        List<String> peers = new ArrayList<>();
        for (Host host : hosts.subList(0, size)) peers.add(host.peer());
        List<String> further = List.of(
                "--consensus",
                engine,
                "--peers",
                String.join(",", peers),
                "--bootstrap-token-file",
                tokenFile.toString());
        List<SiteNode> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) nodes.add(node(i, directory, further));
        return nodes;
    }

    /** Prepares the node of host {@code number}, from 0, to join the cluster. */
    public SiteNode joining(int number, String engine, Path directory) throws IOException, InterruptedException {
        List<String> further = new ArrayList<>(List.of("--consensus", engine));
        further.addAll(joinOptions());
        return node(number, directory, further);
    }

    /** What has a node with an empty disk find the cluster, on whichever hosts it runs by then. */
    List<String> joinOptions() {
        return List.of(
                "--join",
                String.join(",", endpoints()),
                "--join-authority",
                certificate.authority().toString(),
                "--token-file",
                tokenFile.toString());
    }

    private SiteNode node(int number, Path parent, List<String> further) throws IOException, InterruptedException {
        Host host = hosts.get(number);
        Path directory = Files.createDirectories(parent.resolve(host.name()));
        DataDisk disk = setup.enclosed() ? DataDisk.mount(directory) : DataDisk.directory(directory);
        FaultLibrary.Controls controls = faults == null ? null : faults.at(directory.resolve("controls"));
        List<String> arguments = new ArrayList<>(List.of(
                "--id",
                host.name(),
                "--data-dir",
                disk.data().toString(),
                "--listen",
                host.address() + ":" + host.apiPort(),
                "--peer-listen",
                host.address() + ":" + host.peerPort()));
        arguments.addAll(setup.tls() ? certificate.options() : List.of("--plain-http"));
        if (setup.tls() || setup.enclosed()) arguments.addAll(certificate.peerOptions());
        arguments.addAll(setup.options());
        arguments.addAll(further);
        List<String> jvm = new ArrayList<>(classes.jvm());
        jvm.add("-Xmx512m");
        // A node lives for seconds here; the optimising compiler would take more time than it gives back.
        jvm.add("-XX:TieredStopAtLevel=1");
        Map<String, String> environment = controls == null ? Map.of() : controls.environment();
        jvm.addAll(List.of("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
        var launch = new ServerProcess.JvmSetup(host.enter(), jvm, classes.classPath(), environment);
        ServerProcess process =
                new ServerProcess(host.name(), directory, api.at(host.api(setup.tls())), arguments, launch);
        return new SiteNode(host, process, disk, controls);
    }
}
