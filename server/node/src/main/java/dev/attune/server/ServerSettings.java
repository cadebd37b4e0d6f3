package dev.attune.server;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.paxos.quorum.QuorumSystem;
import dev.attune.http.HttpOptions;
import dev.attune.http.TrustedProxies;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.tls.TrustedCertificates;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.node.FacadeOptions;
import dev.attune.server.node.Restore;
import dev.attune.server.options.ConsensusOptions;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.server.options.Quorums;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.Member;
import dev.attune.signals.series.Steps;
import dev.attune.transport.PeerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The settings of {@code attune server}, from the command line or the configuration file, checked together. */
final class ServerSettings {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read options from this properties file, as in listen=127.0.0.1:7420.")
    @SuppressWarnings("UnusedVariable") // read by ConfigFile before the others
    private @Nullable Path config;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = "attune-data",
            description = "Where this node keeps its data. Default: ./attune-data")
    private Path dataDirectory = Path.of("attune-data");

    @Option(
            names = "--id",
            paramLabel = "NAME",
            defaultValue = "n1",
            description = "The name of this node, which never changes. Default: n1")
    private String id = "n1";

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:7420",
            description = "Where to listen for clients. Default: 127.0.0.1:7420")
    private String listen = "127.0.0.1:7420";

    @Option(
            names = "--peer-listen",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:7421",
            description = "Where to listen for other nodes. Default: 127.0.0.1:7421")
    private String peerListen = "127.0.0.1:7421";

    @Option(
            names = "--api-address",
            paramLabel = "HOST:PORT",
            description = "The address that clients are told to use. Default: --listen")
    private @Nullable String apiAddress;

    @Option(
            names = "--peers",
            split = ",",
            paramLabel = "ID=HOST:PORT",
            description = "All nodes of a new cluster, including this one, with their addresses for other nodes.")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            description = "Join a running cluster: the --listen addresses of its nodes, one or several with commas."
                    + " If this node listens with"
                    + " TLS, it connects with TLS too, unless the address begins with http://.")
    private @Nullable String join;

    @Option(
            names = "--replace",
            paramLabel = "ID",
            description =
                    "With --join: take the place of this dead member. It is removed once this node has all data and votes.")
    private @Nullable String replace;

    @Option(names = "--voter", description = "With --join: become a voter once this node has all data.")
    private boolean voter;

    @Option(
            names = "--join-authority",
            paramLabel = "PEM",
            description = "CA certificates to trust when joining. Default: Java's trust store")
    private @Nullable Path joinAuthority;

    @Option(names = "--token-file", paramLabel = "FILE", description = "An administrator's token, for --join.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--bootstrap-token-file",
            paramLabel = "FILE",
            description =
                    "The first administrator's token of a new cluster, the same on all nodes. Default: a new one is"
                            + " written to the data directory")
    private @Nullable Path bootstrapTokenFile;

    @Option(
            names = "--token-rate-limit",
            paramLabel = "N",
            description = "Refuse a token's requests beyond N per second on this node. Default: 0, no limit")
    private int tokenRateLimit;

    @Option(
            names = "--manual-url",
            paramLabel = "URL",
            description = "The address of the manual's site, to which the console links. Default: the node's /manual/")
    private @Nullable URI manualUrl;

    @Option(names = "--tls-certificate", paramLabel = "PEM", description = "The certificate chain shown to clients.")
    private @Nullable Path tlsCertificate;

    @Option(names = "--tls-key", paramLabel = "PEM", description = "The private key of --tls-certificate.")
    private @Nullable Path tlsKey;

    @Option(
            names = "--plain-http",
            description =
                    "Allow a --listen address that other hosts can reach without TLS, as behind an ingress or in a"
                            + " service mesh. Clients still need tokens.")
    private boolean plainHttp;

    @Option(
            names = "--trusted-proxies",
            split = ",",
            paramLabel = "CIDR",
            description = "The reverse proxies whose X-Forwarded-For header gives the client's address. Default: none")
    private List<String> trustedProxies = new ArrayList<>();

    @Option(
            names = "--peer-tls-certificate",
            paramLabel = "PEM",
            description = "The certificate shown to other nodes; it contains this node's name.")
    private @Nullable Path peerTlsCertificate;

    @Option(names = "--peer-tls-key", paramLabel = "PEM", description = "The private key of --peer-tls-certificate.")
    private @Nullable Path peerTlsKey;

    @Option(
            names = "--peer-tls-authority",
            paramLabel = "PEM",
            description = "Trust other nodes with certificates of these authorities.")
    private @Nullable Path peerTlsAuthority;

    @Option(
            names = "--election-timeout-ms",
            paramLabel = "MS",
            defaultValue = "1000",
            description = "Elect a new leader after this long without a heartbeat. Default: 1000")
    private int electionTimeoutMillis = 1000;

    @Mixin
    private RegionSettings region = new RegionSettings();

    @Option(
            names = "--max-connections",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Accept at most this many client connections on each port. Default: 10000")
    private int connectionsMax = 10_000;

    @Option(
            names = "--metric-step-ms",
            paramLabel = "MS",
            defaultValue = "10000",
            description = "The resolution of application metrics for rollout checks and tuning, the same on all nodes:"
                    + " 500, 1000, 2000, 5000 or 10000. Default: 10000")
    private long metricStepMillis = 10_000;

    @Option(
            names = "--restore",
            paramLabel = "FILE",
            description = "Start a new cluster from this backup; the data directory must be empty. With --peers, start"
                    + " every node with the same file.")
    private @Nullable Path restore;

    @Option(
            names = "--restore-hold",
            description = "With --restore: send no notifications until attune cluster accept-restore.")
    private boolean restoreHold;

    @Option(
            names = "--restore-keys",
            paramLabel = "FILE",
            description = "With --restore: the file secret-keys of the backup's cluster.")
    private @Nullable Path restoreKeys;

    @Option(names = "--restore-without-keys", description = "With --restore: accept secrets that cannot be decrypted.")
    private boolean restoreWithoutKeys;

    @Option(
            names = "--consensus",
            paramLabel = "ENGINE",
            defaultValue = "raft",
            description = "The consensus engine, the same on all nodes: raft or paxos. Default: raft")
    private String consensus = "raft";

    @Option(
            names = "--quorum",
            paramLabel = "WHO",
            defaultValue = "majority",
            description = "paxos: how many nodes of a new cluster must agree, the same on all nodes: majority;"
                    + " weights:n1=2,n2=1,n3=1 (more than half of the weight); flexible:E/C (E nodes to elect a leader, C"
                    + " to accept a write; E + C must exceed the number of nodes). Default: majority")
    private String quorum = "majority";

    @Option(
            names = "--witnesses",
            split = ",",
            paramLabel = "ID",
            description =
                    "paxos: nodes of a new cluster that vote but keep no data, the same on all nodes. With --join, this"
                            + " node's own name, to join as one. Clients never connect to them.")
    private List<String> witnesses = new ArrayList<>();

    @Option(
            names = "--facade",
            split = "\n",
            splitSynopsisLabel = "",
            paramLabel = "NAME[=HOST:PORT][,KEY=VALUE]",
            description =
                    "Let the clients of another centre connect unchanged: nacos, apollo, spring-config, openfeature, consul, etcd. Repeatable;"
                            + " see docs/migrate/clients.md for ports and keys.")
    private List<String> facades = new ArrayList<>();

    // Whether this start creates a new cluster.
    private boolean founds;

    void useForTraining(Path directory) {
        dataDirectory = directory.resolve("data");
        listen = "127.0.0.1:0";
        peerListen = "127.0.0.1:0";
    }

    Steps metricStep() {
        try {
            return new Steps(metricStepMillis);
        } catch (IllegalArgumentException e) {
            throw refused("--metric-step-ms: " + e.getMessage());
        }
    }

    private Engine engine() throws IOException {
        try {
            return Engine.named(consensus);
        } catch (IllegalArgumentException e) {
            throw refused("--" + e.getMessage());
        }
    }

    private Optional<QuorumSystem> quorums(MemberId self) throws IOException {
        TreeSet<MemberId> voters = new TreeSet<>();
        for (Member member : members(peers)) voters.add(member.id());
        if (voters.isEmpty()) voters.add(self);
        Optional<QuorumSystem> quorums;
        try {
            quorums = Quorums.parse(quorum, voters);
        } catch (IllegalArgumentException e) {
            throw refused("--quorum: " + e.getMessage());
        }
        if (quorums.isEmpty()) return quorums;
        if (engine() != Engine.PAXOS)
            throw refused("--quorum " + quorum + " needs --consensus paxos; with raft a majority decides");
        if (join != null)
            throw refused("--quorum says how a new cluster decides; a node that joins one takes over what is there");
        return quorums;
    }

    private SortedSet<MemberId> witnesses(MemberId self, boolean fresh) throws IOException {
        TreeSet<MemberId> some = new TreeSet<>();
        for (String each : witnesses) some.add(new MemberId(each.strip()));
        if (some.isEmpty()) return some;
        if (engine() != Engine.PAXOS)
            throw refused("--witnesses needs --consensus paxos; with raft every node keeps the data");
        TreeSet<MemberId> all = new TreeSet<>();
        for (Member member : members(peers)) all.add(member.id());
        boolean joined = join != null || (!fresh && all.isEmpty());
        if (joined && !some.equals(new TreeSet<>(List.of(self))))
            throw refused("--witnesses " + String.join(",", witnesses) + ": a node that joins can only make itself a"
                    + " witness (expected: " + self + ")");
        if (!joined && (!all.containsAll(some) || some.containsAll(all)))
            throw refused("--witnesses " + String.join(",", witnesses) + ": some of --peers and not all of them"
                    + " (expected: of " + all + ")");
        return some;
    }

    String id() {
        return id;
    }

    Path dataDirectory() {
        return dataDirectory;
    }

    Restore.Choices restoreChoices() {
        return new Restore.Choices(restoreHold, restoreKeys, restoreWithoutKeys);
    }

    Optional<Path> restore() {
        return Optional.ofNullable(restore);
    }

    String scheme() {
        return tlsCertificate == null ? "http" : "https";
    }

    String listenHost() {
        return Member.parse(listen).getHostString();
    }

    String peerHost() {
        return Member.parse(peerListen).getHostString();
    }

    /** Explains where to find an administrator token, on a node that did not write one itself. */
    String describeTokenLocation(Predicate<Path> isValid) {
        if (bootstrapTokenFile != null && isValid.test(bootstrapTokenFile))
            return "The first administrator's token is the one in " + bootstrapTokenFile + ": attune cluster status"
                    + " --token-file " + bootstrapTokenFile;
        if (bootstrapTokenFile != null && Files.exists(bootstrapTokenFile))
            return "The cluster did not accept the token in " + bootstrapTokenFile
                    + ", which applies only to a new cluster. If you have no"
                    + " administrator token: attune token recover --data-dir " + dataDirectory();
        if (founds)
            return "The first administrator's token lies on the node that initialised the cluster, in its data directory:"
                    + " admin-token.";
        return restore == null
                ? "The cluster's tokens are valid here."
                : "The tokens of the restored copy are valid here.";
    }

    /** Returns the node's options. Fails with advice if the settings are inconsistent or unsafe. */
    NodeOptions nodeOptions() throws IOException {
        MemberId self = new MemberId(id);
        boolean fresh = !Files.exists(dataDirectory.resolve("identity.properties"));
        Optional<HttpOptions.Tls> tls = tls();
        Optional<PeerTls> peerTls = peerTls();
        if (restore != null && join != null)
            throw refused("--restore starts a new cluster and --join joins a running one; use one of them");
        if (restoreHold && restore == null) throw refused("--restore-hold needs --restore");
        if ((restoreKeys != null || restoreWithoutKeys) && restore == null)
            throw refused("--restore-keys and --restore-without-keys need --restore");
        if (replace != null && join == null) throw refused("--replace needs --join");
        if (voter && join == null) throw refused("--voter needs --join");
        refuseOpenListeners(tls.isPresent(), peerTls.isPresent());
        InetSocketAddress api = Member.parse(listen);
        InetSocketAddress peer = Member.parse(peerListen);
        NodeOptions options = new NodeOptions(
                self,
                dataDirectory,
                withLimitsAndProxies(
                        isLoopback(api.getHostString())
                                ? HttpOptions.loopback(api.getPort())
                                        .withHost(api.getHostString())
                                        .withTls(tls)
                                : HttpOptions.open(api.getHostString(), api.getPort(), tls)),
                Optional.ofNullable(apiAddress),
                new InetSocketAddress(address(peer.getHostString()), peer.getPort()),
                peerTls,
                members(peers),
                Optional.empty(),
                bootstrapToken(fresh),
                new ConsensusOptions(
                        engine(),
                        Duration.ofMillis(electionTimeoutMillis),
                        quorums(self),
                        witnesses(self, fresh),
                        region.placement(join != null
                                && replace == null
                                && !voter
                                && witnesses(self, fresh).isEmpty())));
        founds = fresh && join == null && restore == null;
        // Until its first successful start, a node joins again: an earlier response may have been lost, or a port may
        // have been in use.
        if (join == null) return options;
        if (DataDirectory.hasBegun(options.dataDirectory())) return options.joined();
        ClusterApi cluster = cluster(join);
        if (replace != null) new Replacement(cluster, new MemberId(replace), self).check();
        Member member = new Member(
                self,
                options.findWildcardAlias().map(Member::peerAddress).orElse(peerListen),
                apiAddress != null ? apiAddress : listen);
        return options.joining(JoinCall.join(cluster, member, options.isWitness()));
    }

    boolean balancesClients() {
        return region.balancesClients();
    }

    /** Returns what is left to do for {@code --replace} or {@code --voter}, given the current members. */
    Optional<VoterPromotion> promotion(Membership members) throws IOException {
        MemberId self = new MemberId(id);
        Optional<MemberId> replaced =
                Optional.ofNullable(replace).map(MemberId::new).filter(members::contains);
        boolean pending = replaced.isPresent() || (voter && members.learners().contains(self));
        if (join == null || !pending) return Optional.empty();
        return Optional.of(new VoterPromotion(cluster(join), self, replaced));
    }

    private ClusterApi cluster(String addresses) throws IOException {
        if (tokenFile == null) throw refused("--join needs --token-file with an administrator's token");
        List<String> nodes = new ArrayList<>();
        for (String each : addresses.split(",", -1)) {
            String base = each.contains("://") ? each.strip() : scheme() + "://" + each.strip();
            if (!base.matches("https?://[^/]+")) throw refused("--join: malformed (expected: host:port)");
            Member.parse(base.substring(base.indexOf("://") + 3));
            nodes.add(base);
        }
        Optional<SSLContext> trust = joinAuthority == null
                ? Optional.empty()
                : Optional.of(TrustedCertificates.trust(Files.readAllBytes(joinAuthority)));
        return new ClusterApi(nodes, trust, PrivateFile.readPrivate(tokenFile));
    }

    private void refuseOpenListeners(boolean tls, boolean peerTls) throws IOException {
        if (tls && plainHttp) throw refused("--plain-http and --tls-certificate exclude each other");
        if (!isLoopback(listenHost()) && !tls && !plainHttp)
            throw refused("--listen " + listen + " can be reached from other hosts and would carry tokens in plaintext."
                    + " Add --tls-certificate FILE --tls-key FILE. If a proxy or the network protects the connections,"
                    + " add --plain-http.");
        if (!isLoopback(peerHost()) && !peerTls)
            throw refused("--peer-listen " + peerListen + " can be reached from other hosts without proof of who they"
                    + " are. Add --peer-tls-certificate FILE --peer-tls-key FILE --peer-tls-authority FILE, or use"
                    + " --peer-listen 127.0.0.1:7421.");
    }

    /** Parses members in the form {@code id=host:port}. */
    static List<Member> members(List<String> peers) {
        List<Member> members = new ArrayList<>();
        for (String each : peers) {
            int equals = each.indexOf('=');
            if (equals < 1) throw refused("--peers: malformed (expected: n1=host:port,n2=host:port,…)");
            members.add(new Member(
                    new MemberId(each.substring(0, equals).strip()),
                    each.substring(equals + 1).strip(),
                    ""));
        }
        return members;
    }

    private Optional<String> bootstrapToken(boolean fresh) throws IOException {
        if (bootstrapTokenFile == null) return Optional.empty();
        // Only the first start needs it, so the file may be gone since.
        if (!fresh && !Files.exists(bootstrapTokenFile)) return Optional.empty();
        String token = PrivateFile.readPrivate(bootstrapTokenFile);
        if (!TokenService.isToken(token))
            throw refused(bootstrapTokenFile + " holds no token (expected: attune_ and 43 of A-Z a-z 0-9 _ -, from 256"
                    + " random bits)");
        return Optional.of(token);
    }

    /** Returns the compatibility APIs that this node serves. */
    List<FacadeOptions> facades() throws IOException {
        List<FacadeOptions> all = new ArrayList<>();
        for (String each : facades) {
            FacadeOptions facade = FacadeSetting.parse(each, tls());
            all.add(facade.withHttp(withLimitsAndProxies(facade.http())));
        }
        return all;
    }

    private HttpOptions withLimitsAndProxies(HttpOptions http) {
        if (connectionsMax < 1) throw refused("--max-connections: " + connectionsMax + " (expected: 1 or more)");
        try {
            return http.withConnectionsMax(connectionsMax).withProxies(TrustedProxies.parse(trustedProxies));
        } catch (IllegalArgumentException e) {
            throw refused("--trusted-proxies: " + e.getMessage());
        }
    }

    private Optional<HttpOptions.Tls> tls() {
        if (tlsCertificate == null && tlsKey == null) return Optional.empty();
        if (tlsCertificate == null || tlsKey == null)
            throw refused("--tls-certificate and --tls-key can only be used together");
        return Optional.of(new HttpOptions.Tls(tlsCertificate, tlsKey));
    }

    private Optional<PeerTls> peerTls() {
        if (peerTlsCertificate == null && peerTlsKey == null && peerTlsAuthority == null) return Optional.empty();
        if (peerTlsCertificate == null || peerTlsKey == null || peerTlsAuthority == null)
            throw refused("--peer-tls-certificate, --peer-tls-key and --peer-tls-authority are given together or not"
                    + " at all");
        return Optional.of(new PeerTls(peerTlsCertificate, peerTlsKey, peerTlsAuthority));
    }

    private static boolean isLoopback(String host) throws IOException {
        return address(host).isLoopbackAddress();
    }

    private static InetAddress address(String host) throws IOException {
        try {
            InetAddress[] all = InetAddress.getAllByName(host);
            return all[0];
        } catch (UnknownHostException e) {
            throw new IOException("host " + host + " is unknown (expected: a name or address of this machine)", e);
        }
    }

    private static AttuneException refused(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }

    Optional<URI> manualUrl() {
        if (manualUrl != null && !manualUrl.toString().matches("(?i)https?://[^/?#@]+(/[^?#]*)?"))
            throw refused("--manual-url: malformed (expected: as in https://docs.example.org/attune)");
        return Optional.ofNullable(manualUrl);
    }

    int tokenRateLimit() {
        if (tokenRateLimit < 0)
            throw new IllegalArgumentException("--token-rate-limit: " + tokenRateLimit + " (expected: >= 0)");
        return tokenRateLimit;
    }
}
