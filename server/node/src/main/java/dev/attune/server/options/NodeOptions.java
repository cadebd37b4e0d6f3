package dev.attune.server.options;

import dev.attune.consensus.MemberId;
import dev.attune.http.HttpOptions;
import dev.attune.services.base.cluster.Member;
import dev.attune.transport.PeerTls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of one node.
 *
 * @param dataDirectory contains all files of this node; no other process may use it
 * @param apiAddress the address that is advertised to clients; empty for the listener's own address
 * @param peerListen the listen address for other members; port 0 selects a free port
 * @param peers every member of a new cluster, including this one; empty for a single node; at most this one when
 *     joining
 * @param joining the response of the cluster to join; empty unless this node joins one
 * @param administratorToken the first administrator's token; empty to generate one
 */
public record NodeOptions(
        MemberId id,
        Path dataDirectory,
        HttpOptions http,
        Optional<String> apiAddress,
        InetSocketAddress peerListen,
        Optional<PeerTls> peerTls,
        List<Member> peers,
        Optional<Joining> joining,
        Optional<String> administratorToken,
        ConsensusOptions consensus) {
    public NodeOptions {
        peers = List.copyOf(peers);
        boolean listed = peers.stream().anyMatch(each -> each.id().equals(id));
        if (!peers.isEmpty() && !listed && joining.isEmpty())
            throw new IllegalArgumentException("peers: without this node (expected: " + id + " among them)");
    }

    /** Whether this node votes and keeps no data. */
    public boolean isWitness() {
        return consensus.witnesses().contains(id);
    }

    /**
     * Returns this node as it is advertised to others.
     *
     * @param peerPort the bound port for other members
     * @param apiPort the bound port for clients
     */
    public Member self(int peerPort, int apiPort) {
        String peerAddress = peers.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .map(Member::peerAddress)
                .orElseGet(() -> peerListen.getHostString() + ":" + peerPort);
        return new Member(
                id, peerAddress, apiAddress.orElseGet(() -> http.host() + ":" + apiPort), consensus.placement());
    }

    /** Returns the options of a single node on loopback. Port 0 selects a free port. */
    public static NodeOptions single(MemberId id, Path dataDirectory, int apiPort, int peerPort) {
        return new NodeOptions(
                id,
                dataDirectory,
                HttpOptions.loopback(apiPort),
                Optional.empty(),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), peerPort),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                ConsensusOptions.defaults());
    }

    public NodeOptions withHttp(HttpOptions listener) {
        return new NodeOptions(
                id,
                dataDirectory,
                listener,
                apiAddress,
                peerListen,
                peerTls,
                peers,
                joining,
                administratorToken,
                consensus);
    }

    /** Returns a copy for a member of a new cluster with these members. */
    public NodeOptions withPeers(List<Member> members) {
        return new NodeOptions(
                id,
                dataDirectory,
                http,
                apiAddress,
                peerListen,
                peerTls,
                members,
                joining,
                administratorToken,
                consensus);
    }

    /** Returns a copy with another engine, majority quorums and no witnesses. */
    public NodeOptions withEngine(Engine engine) {
        return new NodeOptions(
                id,
                dataDirectory,
                http,
                apiAddress,
                peerListen,
                peerTls,
                peers,
                joining,
                administratorToken,
                new ConsensusOptions(engine, consensus.electionTimeout(), Optional.empty()));
    }

    public NodeOptions withConsensus(ConsensusOptions other) {
        return new NodeOptions(
                id, dataDirectory, http, apiAddress, peerListen, peerTls, peers, joining, administratorToken, other);
    }

    public NodeOptions withAdministratorToken(String token) {
        return new NodeOptions(
                id,
                dataDirectory,
                http,
                apiAddress,
                peerListen,
                peerTls,
                peers,
                joining,
                Optional.of(token),
                consensus);
    }

    /** Returns this node's entry in {@link #peers} if it listens on all addresses, because others cannot connect to {@code 0.0.0.0}. */
    public Optional<Member> findWildcardAlias() {
        if (!peerListen.getAddress().isAnyLocalAddress()) return Optional.empty();
        return peers.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /** Returns a copy that joins a running cluster as a learner. */
    public NodeOptions joining(Joining cluster) {
        return new NodeOptions(
                id,
                dataDirectory,
                http,
                apiAddress,
                peerListen,
                peerTls,
                findWildcardAlias().stream().toList(),
                Optional.of(cluster),
                administratorToken,
                consensus);
    }

    /** Returns a copy for a node that has joined before. It never creates a cluster, whatever its log contains. */
    public NodeOptions joined() {
        return joining(new Joining("", List.of(), false));
    }

    /**
     * A running cluster's description of itself.
     *
     * @param returning whether this node is already a voter there, which means that it has lost its disk
     */
    public record Joining(String networkId, List<Member> members, boolean returning) {
        public Joining {
            members = List.copyOf(members);
        }
    }
}
