package dev.attune.autopilot.signals;

import dev.attune.config.instance.FleetView;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery.Sender;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's list of connected instances, by application. Metrics are attributed to instances only through this list. Thread-safe. */
final class Roster {
    private static final Logger LOG = LoggerFactory.getLogger(Roster.class);
    private static final String ENDS_WITH_ID = "service.instance.id";
    private static final List<String> NAME_LABELS = List.of("k8s.pod.name", "host.name", ENDS_WITH_ID);
    private static final List<String> ADDRESS_LABELS = List.of("k8s.pod.ip", "host.ip");
    private static final Pattern SLOT = Pattern.compile(":[0-9]{1,3}$");
    private static final int SENDER_BYTES = 300;
    private static final int ENTRY_BYTES = 32;
    // Labels up to this size are never dropped.
    private static final int USUAL_LABEL_BYTES = 2 << 10;

    private final Map<SignalScope, SortedMap<String, Joined>> byScope = new TreeMap<>();
    private boolean warnedOfLabel;
    private final Map<SignalScope, Long> bytesByScope = new HashMap<>();
    private final MemoryPool memory;
    private final Reservation held;

    Roster(MemoryPool memory) {
        this.memory = memory;
        this.held = memory.reservation();
    }

    /** One instance, with one of the nodes that it is connected to. */
    private record Joined(String node, List<Sender> connections) {
        Stream<String> stream(Function<Sender, String> field) {
            return connections.stream()
                    .map(field)
                    .filter(each -> !each.isEmpty())
                    .map(InstanceNames::normalize);
        }

        Stream<String> streamNames() {
            // Further processes on a host have ids such as HOST:2.
            return Stream.concat(
                    stream(each -> SLOT.matcher(each.id()).replaceFirst("")),
                    connections.stream().flatMap(each -> readValues(each.labels(), NAME_LABELS)));
        }

        Joined plus(Joined other) {
            return new Joined(
                    node,
                    Stream.concat(connections.stream(), other.connections.stream())
                            .toList());
        }
    }

    /** An instance has left. */
    record Left(SignalScope scope, String instance) {}

    synchronized void clear() {
        byScope.clear();
        bytesByScope.clear();
        held.resize(0);
    }

    /** Replaces the instances of an application, except those of pending nodes. Returns the instances that have left. */
    List<Left> replace(SignalScope scope, FleetView<List<InstanceDirectory.Part<Sender[]>>> view) {
        SortedMap<String, Joined> next = new TreeMap<>();
        for (InstanceDirectory.Part<Sender[]> part : view.value())
            for (Sender each : part.result())
                next.merge(each.id(), new Joined(part.node(), List.of(each)), Joined::plus);
        List<Left> left = new ArrayList<>();
        synchronized (this) {
            byScope.getOrDefault(scope, new TreeMap<>()).forEach((id, before) -> {
                if (view.pending().contains(before.node)) next.putIfAbsent(id, before);
                else if (!next.containsKey(id)) left.add(new Left(scope, id));
            });
            if (next.isEmpty()) byScope.remove(scope);
            else byScope.put(scope, next);
            long bytes = estimateBytes(next.values());
            Long before = next.isEmpty() ? bytesByScope.remove(scope) : bytesByScope.put(scope, bytes);
            held.resize(held.bytes() + bytes - (before == null ? 0 : before));
        }
        return left;
    }

    Compactor createCompactor() {
        return new Compactor();
    }

    /**
     * Shrinks the results of one query as they arrive, and counts them until it is closed. Every instance is retained, but its releases and
     * unusually large labels are dropped if they do not fit in the memory budget. Thread-safe.
     */
    final class Compactor implements AutoCloseable {
        private final Reservation results = memory.reservation();
        private final Map<Map<String, Long>, Map<String, Long>> shared = new HashMap<>();

        synchronized Sender[] compact(Sender[] senders) {
            return Arrays.stream(senders).map(this::compactSender).toArray(Sender[]::new);
        }

        /** Keeps only the labels that identify an instance or name its metrics port, and shares equal releases. */
        private Sender compactSender(Sender sender) {
            Map<String, String> labels = new HashMap<>(sender.labels());
            labels.entrySet()
                    .removeIf(
                            each -> !isOfOne(each.getKey()) && !each.getValue().startsWith(":"));
            long labelBytes = HeapSizes.estimate(labels);
            if (labelBytes > USUAL_LABEL_BYTES && !memory.admitOptional(labelBytes)) labels.clear();
            Sender compact = new Sender(sender.id(), sender.ip(), labels, share(sender.releases()), sender.peer());
            results.resize(results.bytes() + estimateSender(compact));
            return compact;
        }

        private Map<String, Long> share(Map<String, Long> releases) {
            Map<String, Long> known = shared.get(releases);
            if (known != null) return known;
            long bytes = estimateReleases(releases);
            if (releases.isEmpty() || !memory.admitOptional(bytes)) return Map.of();
            results.resize(results.bytes() + bytes);
            shared.put(releases, releases);
            return releases;
        }

        @Override
        public void close() {
            results.close();
        }
    }

    private static long estimateSender(Sender sender) {
        return SENDER_BYTES
                + HeapSizes.estimate(sender.labels())
                + sender.id().length()
                + sender.ip().length()
                + sender.peer().length();
    }

    private static long estimateReleases(Map<String, Long> releases) {
        return (long) ENTRY_BYTES * releases.size() + HeapSizes.estimate(releases.keySet());
    }

    private static long estimateBytes(Collection<Joined> instances) {
        Set<Map<String, Long>> releases = Collections.newSetFromMap(new IdentityHashMap<>());
        long bytes = 0;
        for (Joined joined : instances)
            for (Sender each : joined.connections) {
                bytes += estimateSender(each);
                if (releases.add(each.releases())) bytes += estimateReleases(each.releases());
            }
        return bytes;
    }

    /** Returns the ids of the connected instances. */
    synchronized List<String> connected(SignalScope scope) {
        SortedMap<String, Joined> all = byScope.get(scope);
        return all == null ? List.of() : List.copyOf(all.keySet());
    }

    /** Returns the releases that an instance is known to have applied, by file. */
    synchronized SortedMap<String, Long> appliedReleases(SignalScope scope, String instance) {
        SortedMap<String, Long> releases = new TreeMap<>();
        SortedMap<String, Joined> all = byScope.get(scope);
        Joined joined = all == null ? null : all.get(instance);
        if (joined != null) joined.connections.forEach(each -> releases.putAll(each.releases()));
        return releases;
    }

    /**
     * The instances that a sender may be.
     *
     * @param isCertain whether it has their id or an identifying label, and not only their name or address
     */
    record Candidates(List<String> ids, boolean isCertain) {}

    /** Identifies a sender by the first of these that fits any instance: its id, a label, its pod or host name, and its address. */
    synchronized Candidates find(SignalOrigin source) {
        SortedMap<String, Joined> all = byScope.getOrDefault(source.scope(), Collections.emptySortedMap());
        if (all.containsKey(source.instance())) return new Candidates(List.of(source.instance()), true);
        List<String> found = select(all, each -> recognises(each, source));
        if (!found.isEmpty()) return new Candidates(found, true);
        Set<String> names = InstanceNames.listForms(source.instance());
        readValues(source.attributes(), NAME_LABELS).forEach(names::add);
        found = select(all, each -> each.streamNames().anyMatch(names::contains));
        if (!found.isEmpty()) return new Candidates(found, false);
        Set<String> addresses = new HashSet<>(names);
        readValues(source.attributes(), ADDRESS_LABELS).forEach(addresses::add);
        return new Candidates(select(all, each -> each.stream(Sender::ip).anyMatch(addresses::contains)), false);
    }

    private static List<String> select(SortedMap<String, Joined> all, Predicate<Joined> test) {
        return all.entrySet().stream()
                .filter(each -> test.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Stream<String> readValues(Map<String, String> labels, List<String> keys) {
        return keys.stream()
                .map(each -> InstanceNames.normalize(labels.getOrDefault(each, "")))
                .filter(each -> !each.isEmpty());
    }

    /** Returns the names of an application's instances. */
    synchronized List<InstanceNames> listNames(SignalScope scope) {
        return byScope.getOrDefault(scope, Collections.emptySortedMap()).entrySet().stream()
                .map(each -> new InstanceNames(
                        scope,
                        each.getKey(),
                        each.getValue().streamNames().collect(Collectors.toSet()),
                        each.getValue().stream(Sender::ip).collect(Collectors.toSet()),
                        each.getValue().stream(Sender::peer).collect(Collectors.toSet())))
                .toList();
    }

    private static boolean recognises(Joined joined, SignalOrigin source) {
        for (Sender record : joined.connections)
            for (Map.Entry<String, String> label : record.labels().entrySet()) {
                if (label.getValue().isEmpty()) continue;
                if (isOfOne(label.getKey())
                        && label.getValue().equals(source.attributes().get(label.getKey()))) return true;
                if (label.getKey().equals(ENDS_WITH_ID) && label.getValue().equals(source.instance())) return true;
            }
        return false;
    }

    /** Returns whether a label identifies a single process or machine. */
    private static boolean isOfOne(String label) {
        return switch (label) {
            case ENDS_WITH_ID, "host.name", "host.id", "k8s.pod.name", "k8s.pod.uid", "container.id", "process.pid" ->
                true;
            default -> false;
        };
    }

    /** Returns the applications that have connected instances. */
    synchronized List<SignalScope> scopes() {
        return List.copyOf(byScope.keySet());
    }

    /** Returns {@code http://ip} plus the label's value for each connected instance with that label, by instance id. */
    synchronized SortedMap<String, String> labelled(SignalScope scope, String label) {
        SortedMap<String, String> found = new TreeMap<>();
        SortedMap<String, Joined> all = byScope.get(scope);
        if (all == null) return found;
        all.forEach((id, joined) -> {
            for (Sender each : joined.connections) {
                String value = each.labels().get(label);
                String ip = each.ip();
                if (value == null) continue;
                if (value.startsWith(":") && !ip.isEmpty()) {
                    found.put(id, "http://" + (ip.contains(":") ? "[" + ip + "]" : ip) + value);
                } else if (!warnedOfLabel) {
                    warnedOfLabel = true;
                    LOG.warn(
                            "event=scrape-label-ignored application={} instance={} expected=\":PORT/PATH, on an instance that names its IP address\"",
                            scope,
                            id);
                }
            }
        });
        return found;
    }
}
