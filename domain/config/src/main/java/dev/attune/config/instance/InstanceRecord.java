package dev.attune.config.instance;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Records;
import dev.attune.config.release.ReadingApplication;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The status of a connected instance, which its node holds in memory. It is stored, under the lease of that node, only
 * to announce a rejection.
 *
 * @param spec the identity that the instance reported
 * @param node the member that it is connected to
 * @param connectedMillis the connection time, in epoch milliseconds
 * @param files the subscribed files; empty for all files of its application
 * @param states whether it applied or rejected the offered releases, by file
 * @param readKeys the keys that it has read
 * @param votes whether it takes part in rollouts
 * @param offered the newest release that was sent to it, by file
 * @param follower whether it only receives updates, and reports no status
 * @param listens whether it is a follower that is waiting for updates, so that it gets each release at once
 * @param peer the address that its connection comes from; empty if that is unknown
 * @param token null if the token may read every secret of the environment, or a member of an earlier version wrote the record
 */
public record InstanceRecord(
        Spec spec,
        String node,
        long connectedMillis,
        List<String> files,
        Map<String, State> states,
        List<String> readKeys,
        boolean votes,
        Map<String, Long> offered,
        boolean follower,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean listens,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String peer,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Token token) {
    private static final String FOLDER = "instance/";

    /** The token of an instance, with the files of its environment whose secrets it may read. */
    public record Token(String name, List<FilePattern> secretFiles) {}

    /** The patterns of a grant. */
    public record FilePattern(String application, String file) {}

    /** An {@link InstanceSpec} as it is stored. */
    public record Spec(
            String id,
            String environment,
            String application,
            String cluster,
            String dataCentre,
            String ip,
            Map<String, String> labels) {
        public static Spec of(InstanceSpec spec) {
            return new Spec(
                    spec.id(),
                    spec.environment(),
                    spec.application(),
                    spec.cluster(),
                    spec.dataCentre(),
                    spec.ip(),
                    spec.labels());
        }

        /** Returns its {@link ReadingApplication}. */
        public String findReader() {
            return labels.getOrDefault(ReadingApplication.LABEL, application);
        }

        public InstanceSpec toSpec() {
            return new InstanceSpec(id, environment, application, cluster, dataCentre, ip, labels);
        }
    }

    /**
     * The status of a release on the instance.
     *
     * @param applied true if the release is active, false if it was rejected for {@code reason}
     * @param keys the status of the changed keys; null if the instance does not report key statuses
     * @param running the release that the instance uses instead of a rejected one; null if it is not known
     */
    public record State(
            long release,
            boolean applied,
            String reason,
            @Nullable KeyReport keys,
            @Nullable Long running) {
        /** Creates a state without key statuses. */
        public State(long release, boolean applied, String reason) {
            this(release, applied, reason, null, null);
        }
    }

    public InstanceRecord {
        files = List.copyOf(files);
        states = sort(states);
        readKeys = List.copyOf(readKeys);
        // A record that an earlier version stored lacks these.
        offered = Optional.ofNullable(offered).map(InstanceRecord::sort).orElse(Map.of());
        peer = Optional.ofNullable(peer).orElse("");
    }

    /** Creates the record of an instance that is no listening follower. */
    public InstanceRecord(
            Spec spec,
            String node,
            long connectedMillis,
            List<String> files,
            Map<String, State> states,
            List<String> readKeys,
            boolean votes,
            Map<String, Long> offered,
            boolean follower) {
        this(spec, node, connectedMillis, files, states, readKeys, votes, offered, follower, false, "", null);
    }

    /** Does not copy a sorted map, so that the instances of a fleet can share one. The caller must not change it afterwards. */
    private static <T> Map<String, T> sort(Map<String, T> byFile) {
        return Collections.unmodifiableSortedMap(
                byFile instanceof SortedMap<String, T> sorted ? sorted : new TreeMap<>(byFile));
    }

    /** Returns the store key. {@code connection} distinguishes several subscriptions of one instance. */
    public static Bytes key(InstanceSpec spec, String connection) {
        return SystemKeys.of(
                FOLDER + spec.environment() + "/" + spec.application() + "/" + spec.id() + "/" + connection);
    }

    /** Returns the range of the stored records of a scope. */
    public static KeyRange range(InstanceScope scope) {
        return KeyRange.prefix(SystemKeys.of(FOLDER + scope.toPrefix()));
    }

    /** Returns this instance with another status. */
    public InstanceRecord withStatus(
            Map<String, Long> nextOffered, Map<String, State> nextStates, List<String> nextReadKeys) {
        return new InstanceRecord(
                spec,
                node,
                connectedMillis,
                files,
                nextStates,
                nextReadKeys,
                votes,
                nextOffered,
                follower,
                listens,
                peer,
                token);
    }

    public InstanceRecord withListening(boolean next) {
        return new InstanceRecord(
                spec, node, connectedMillis, files, states, readKeys, votes, offered, follower, next, peer, token);
    }

    /** Returns this instance without its read keys, which are the largest part of a record. */
    public InstanceRecord withoutReadKeys() {
        return withStatus(offered, states, List.of());
    }

    /** Returns a copy with the statuses of the matching files only. */
    public InstanceRecord only(Predicate<String> file) {
        return new InstanceRecord(
                spec,
                node,
                connectedMillis,
                files,
                of(states, file),
                readKeys,
                votes,
                of(offered, file),
                follower,
                listens,
                peer,
                token);
    }

    private static <T> Map<String, T> of(Map<String, T> all, Predicate<String> file) {
        if (all.keySet().stream().allMatch(file)) return all;
        Map<String, T> some = new TreeMap<>(all);
        some.keySet().removeIf(file.negate());
        return some;
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static InstanceRecord decode(Bytes stored) {
        return Records.read(stored, InstanceRecord.class);
    }
}
