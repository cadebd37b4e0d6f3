package dev.attune.client.session;

import dev.attune.model.session.NodeLoad;
import dev.attune.model.session.SessionProtocol;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Learns the cluster's nodes, and decides when a session moves to a closer or less busy one. Each client decides at random and on its
 * own, so that about half of a node's excess leaves after each report. Thread-safe.
 */
final class NodeSelector {
    private static final double MOVE_PROBABILITY_MAX = 0.2;
    private static final double TOLERATED_LOAD = 1.05;
    private static final int SKIPPED_REPORTS_MAX = 64;
    private static final Pattern LOCAL_ADDRESS = Pattern.compile("(?i)(localhost|127\\.[0-9.]+|\\[?[0:]*:1]?):[0-9]+");
    private static final Pattern WILDCARD_ADDRESS = Pattern.compile("\\[?[0.:]+]?:[0-9]+");

    private final List<URI> configured;
    private final RandomGenerator random;

    private Map<String, URI> learned = Map.of();
    private String dataCenter = "";
    private boolean firstReport = true;
    private int lastLoad;
    private int backoffReports;
    private int reportsToSkip;
    // Whether a directive has come since the last report.
    private volatile boolean directed;

    /** An address to try, and the nodes that are worth moving to. A load balancer may connect the address to any node. */
    record Target(URI endpoint, Predicate<Link> accepts) {}

    NodeSelector(List<URI> configured, RandomGenerator random) {
        this.configured = configured;
        this.random = random;
    }

    /** Prefers the nodes of a data center. The first name that is not empty counts. */
    synchronized void prefer(String name) {
        if (dataCenter.isEmpty()) dataCenter = name;
    }

    /** Returns the configured addresses, followed by the learned ones. */
    synchronized List<URI> endpoints() {
        Set<URI> all = new LinkedHashSet<>(configured);
        all.addAll(learned.values());
        return List.copyOf(all);
    }

    /** Returns the number of instances that the session's node reported last, or 0. */
    synchronized int lastLoad() {
        return lastLoad;
    }

    /** Records that an instance takes part in a write or rollout. Only its node awaits its report, so it does not move for the load now. */
    void recordDirective() {
        directed = true;
    }

    /** Records a successful move, which ends the backoff. */
    synchronized void recordMove() {
        backoffReports = 0;
        reportsToSkip = 0;
    }

    /**
     * Takes the report of the connected node, and returns where to move to.
     *
     * @param streams the load that the session would take along
     */
    synchronized Optional<Target> select(URI endpoint, String nodeId, List<NodeLoad> nodes, int streams) {
        NodeLoad own = nodes.stream()
                .filter(node -> node.id().equals(nodeId))
                .findFirst()
                .orElse(null);
        if (own == null) return Optional.empty();
        if (own.isAvailable()) lastLoad = own.instances();
        learn(endpoint, own, nodes);
        // A client that has just started leaves the wrong data center at once.
        double urgent = firstReport ? 1 : MOVE_PROBABILITY_MAX;
        firstReport = false;
        boolean inWrite = directed;
        directed = false;
        if (reportsToSkip > 0) {
            reportsToSkip--;
            return Optional.empty();
        }
        List<NodeLoad> preferred = findPreferred(nodes);
        if (preferred.contains(own)) return inWrite ? Optional.empty() : balance(own, preferred, streams);
        if (!preferred.isEmpty()) return pick(preferred, urgent);
        if (own.isAvailable()) return Optional.empty();
        // A node that is cut off cannot know which of the others this client can reach.
        return pick(nodes.stream().filter(node -> !node.equals(own)).toList(), MOVE_PROBABILITY_MAX);
    }

    /** Advertised addresses are used only by a client that reached this node at its own, and so is not behind a proxy or a tunnel. */
    private void learn(URI endpoint, NodeLoad own, List<NodeLoad> nodes) {
        if (!isAt(own, endpoint) || !endpoint.getPath().equals(SessionProtocol.PATH)) return;
        boolean sameHost = LOCAL_ADDRESS.matcher(own.address()).matches();
        Map<String, URI> found = new TreeMap<>();
        for (NodeLoad node : nodes) {
            if (WILDCARD_ADDRESS.matcher(node.address()).matches()
                    || LOCAL_ADDRESS.matcher(node.address()).matches() != sameHost) continue;
            toEndpoint(endpoint.getScheme(), node).ifPresent(address -> found.put(node.id(), address));
        }
        learned = found;
    }

    private static Optional<URI> toEndpoint(String scheme, NodeLoad node) {
        try {
            return Optional.of(SessionAddress.parse(scheme + "://" + node.address()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static boolean isAt(NodeLoad node, URI endpoint) {
        return node.address().equalsIgnoreCase(endpoint.getAuthority());
    }

    /** Returns the available nodes of the client's data center, or else of the data centers that its configured addresses are in. */
    private List<NodeLoad> findPreferred(List<NodeLoad> nodes) {
        List<NodeLoad> available = nodes.stream().filter(NodeLoad::isAvailable).toList();
        List<NodeLoad> near = available.stream()
                .filter(node -> !dataCenter.isEmpty() && node.dataCenter().equals(dataCenter))
                .toList();
        if (!near.isEmpty()) return near;
        Set<String> listed = nodes.stream()
                .filter(node -> configured.stream().anyMatch(endpoint -> isAt(node, endpoint)))
                .map(NodeLoad::dataCenter)
                .collect(Collectors.toSet());
        return available.stream()
                .filter(node -> listed.isEmpty() || listed.contains(node.dataCenter()))
                .toList();
    }

    private Optional<Target> balance(NodeLoad own, List<NodeLoad> peers, int streams) {
        double mean = peers.stream().mapToInt(NodeLoad::instances).average().orElseThrow();
        if (own.instances() <= mean * TOLERATED_LOAD) return Optional.empty();
        List<NodeLoad> lighter = peers.stream()
                .filter(node -> node.instances() < mean && own.instances() - node.instances() > streams)
                .toList();
        return pick(lighter, Math.min(MOVE_PROBABILITY_MAX, (own.instances() - mean) / own.instances() / 2))
                .map(target -> new Target(target.endpoint(), target.accepts().and(link -> !directed)));
    }

    private Optional<Target> pick(List<NodeLoad> nodes, double probability) {
        if (nodes.isEmpty() || random.nextDouble() >= probability) return Optional.empty();
        // Until a move succeeds, attempts become rarer: the other nodes may be out of this client's reach.
        reportsToSkip = backoffReports;
        backoffReports = Math.min(SKIPPED_REPORTS_MAX, 2 * backoffReports + 1);
        URI endpoint = learned.getOrDefault(
                nodes.get(random.nextInt(nodes.size())).id(), configured.get(random.nextInt(configured.size())));
        return Optional.of(new Target(
                endpoint,
                link -> link.dataAgeNanos() == 0
                        && nodes.stream().anyMatch(node -> node.id().equals(link.nodeId()))));
    }
}
