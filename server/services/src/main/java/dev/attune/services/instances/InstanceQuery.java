package dev.attune.services.instances;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.ReadingApplication;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * A query that each node evaluates over its own instances, so that only the result crosses the network. Queries and results travel as JSON
 * between versions: their names and fields must stay compatible.
 *
 * @param <R> the result for a slice of the instances
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = InstanceQuery.Statuses.class, name = "statuses"),
    @JsonSubTypes.Type(value = InstanceQuery.Search.class, name = "search"),
    @JsonSubTypes.Type(value = InstanceQuery.Outcome.class, name = "outcome"),
    @JsonSubTypes.Type(value = InstanceQuery.ReadKeys.class, name = "readKeys"),
    @JsonSubTypes.Type(value = InstanceQuery.Ids.class, name = "ids"),
    @JsonSubTypes.Type(value = InstanceQuery.Senders.class, name = "senders")
})
public sealed interface InstanceQuery<R> {
    Class<R> resultType();

    /** @param reserve counts the bytes of a result that can outgrow the instances' own memory, and throws if they do not fit */
    R evaluate(List<InstanceRecord> instances, LongConsumer reserve);

    /** Returns the records without their read keys. */
    record Statuses() implements InstanceQuery<InstanceRecord[]> {
        @Override
        public Class<InstanceRecord[]> resultType() {
            return InstanceRecord[].class;
        }

        @Override
        public InstanceRecord[] evaluate(List<InstanceRecord> instances, LongConsumer reserve) {
            return instances.stream().map(InstanceRecord::withoutReadKeys).toArray(InstanceRecord[]::new);
        }
    }

    /** Returns a page of instances, with the files that the permissions allow to read. */
    record Search(FilePermissions permissions, InstancePage.Criteria filter) implements InstanceQuery<InstancePage> {
        @Override
        public Class<InstancePage> resultType() {
            return InstancePage.class;
        }

        @Override
        public InstancePage evaluate(List<InstanceRecord> instances, LongConsumer reserve) {
            String file = filter.file();
            List<InstanceRecord> visible = instances.stream()
                    .filter(each -> filter.names(each) && mayRead(each, file))
                    .filter(each -> file.isEmpty()
                            || each.offered().containsKey(file)
                            || each.states().containsKey(file))
                    .toList();
            return InstancePage.of(visible, filter, this::restrict, reserve);
        }

        private InstanceRecord restrict(InstanceRecord instance) {
            return instance.only(filter.file().isEmpty() ? file -> mayRead(instance, file) : filter.file()::equals)
                    .withoutReadKeys();
        }

        private boolean mayRead(InstanceRecord instance, String file) {
            return permissions.allows(
                    Verb.READ, instance.spec().environment(), instance.spec().application(), file);
        }
    }

    /**
     * Counts the instances that applied or rejected a release, or one of the merged copies that follow it.
     *
     * @param olderCanaries the releases whose instances are left out
     */
    record Outcome(String file, long release, int copies, List<Long> olderCanaries)
            implements InstanceQuery<ReleaseTally> {
        @Override
        public Class<ReleaseTally> resultType() {
            return ReleaseTally.class;
        }

        @Override
        public ReleaseTally evaluate(List<InstanceRecord> instances, LongConsumer reserve) {
            return ReleaseTally.count(
                    instances.stream().filter(this::getsRelease).toList(), file, release, copies);
        }

        private boolean getsRelease(InstanceRecord instance) {
            return !olderCanaries.contains(instance.offered().getOrDefault(file, 0L));
        }
    }

    /** Returns the keys that any instance has read. */
    record ReadKeys() implements InstanceQuery<KeyUsage> {
        @Override
        public Class<KeyUsage> resultType() {
            return KeyUsage.class;
        }

        @Override
        public KeyUsage evaluate(List<InstanceRecord> instances, LongConsumer reserve) {
            Set<String> keys = new HashSet<>();
            instances.stream().map(InstanceRecord::readKeys).distinct().forEach(keys::addAll);
            // A key that is read only at startup can be missing from the read keys.
            instances.stream()
                    .flatMap(each -> each.states().values().stream())
                    .flatMap(each -> Stream.ofNullable(each.keys()))
                    .distinct()
                    .flatMap(report -> report.all().stream())
                    .filter(each -> each.effect() == KeyStatus.Effect.RESTART_REQUIRED)
                    .forEach(each -> keys.add(each.key()));
            return new KeyUsage(
                    (int) instances.stream()
                            .filter(each -> !each.readKeys().isEmpty())
                            .count(),
                    keys);
        }
    }

    /** The read keys, and the number of instances that have reported a read. */
    record KeyUsage(int instances, Set<String> keys) {}

    /**
     * Returns the id of each connection.
     *
     * @param rollCall unless 0, probes the voting instances, and lists only those that have responded to this call
     */
    record Ids(long rollCall) implements InstanceQuery<IdLists> {
        public Ids() {
            this(0);
        }

        @Override
        public Class<IdLists> resultType() {
            return IdLists.class;
        }

        @Override
        public IdLists evaluate(List<InstanceRecord> instances, LongConsumer reserve) {
            IdLists ids = new IdLists(new HashMap<>(), new HashMap<>(), new HashMap<>());
            for (InstanceRecord each : instances) {
                add(each, each.votes() ? ids.voting : ids.silent);
                if (each.listens()) add(each, ids.listening);
            }
            return ids;
        }

        private static void add(InstanceRecord instance, Map<String, List<String>> ids) {
            ids.computeIfAbsent(instance.spec().findReader(), absent -> new ArrayList<>())
                    .add(instance.spec().id());
        }
    }

    /**
     * The ids of the instances that vote in rollouts, and of the others, by {@link ReadingApplication}.
     *
     * @param listening those of the others that get each release at once
     */
    record IdLists(
            Map<String, List<String>> voting, Map<String, List<String>> silent, Map<String, List<String>> listening) {}

    /** Returns what the leader needs to attribute metrics to instances. */
    record Senders() implements InstanceQuery<Sender[]> {
        @Override
        public Class<Sender[]> resultType() {
            return Sender[].class;
        }

        @Override
        public Sender[] evaluate(List<InstanceRecord> instances, LongConsumer reserve) {
            // Instances with equal states share one map of them.
            IdentityHashMap<Map<String, InstanceRecord.State>, Map<String, Long>> releases = new IdentityHashMap<>();
            return instances.stream()
                    .filter(each -> each.spec().findReader().equals(each.spec().application()))
                    .map(each -> new Sender(
                            each.spec().id(),
                            each.spec().ip(),
                            each.spec().labels(),
                            releases.computeIfAbsent(each.states(), Sender::findReleases),
                            each.peer()))
                    .toArray(Sender[]::new);
        }
    }

    /**
     * An instance with the releases that it runs, by file.
     *
     * @param ip the address that it claims
     * @param peer the address of its connection; empty if that is unknown
     */
    record Sender(String id, String ip, Map<String, String> labels, Map<String, Long> releases, String peer) {
        /** Creates a sender whose connection has no known address. */
        public Sender(String id, String ip, Map<String, String> labels, Map<String, Long> releases) {
            this(id, ip, labels, releases, "");
        }

        public Sender {
            labels = Map.copyOf(labels);
            releases = Map.copyOf(releases);
        }

        private static Map<String, Long> findReleases(Map<String, InstanceRecord.State> states) {
            Map<String, Long> releases = new HashMap<>();
            states.forEach((file, state) -> {
                if (state.applied()) releases.put(file, state.release());
                else if (state.running() != null) releases.put(file, state.running());
            });
            return Map.copyOf(releases);
        }
    }
}
