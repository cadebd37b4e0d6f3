package dev.attune.model.config;

import java.util.Map;
import java.util.TreeMap;

/**
 * The identity of a running client process.
 *
 * @param id unique among running instances; chosen by the client and stable while the process runs
 * @param cluster the first overlay of the lookup; {@link Coordinate#DEFAULT_CLUSTER} for none
 * @param dataCentre the second overlay of the lookup; empty for none
 * @param ip the IP address as the client knows it; empty if unknown
 * @param labels attributes that canary rules can select by, in key order
 */
public record InstanceSpec(
        String id,
        String environment,
        String application,
        String cluster,
        String dataCentre,
        String ip,
        Map<String, String> labels) {
    /** The maximum number of labels. */
    public static final int LABELS_MAX = 64;

    /** The maximum length of a label key or value, in characters. */
    public static final int LABEL_LENGTH_MAX = 256;

    /** The label by which an instance says that it can be restarted. Its value is {@code true}. */
    public static final String RESTARTABLE_LABEL = "attune.restartable";

    private static final int IP_LENGTH_MAX = 64;

    public InstanceSpec {
        Names.require("instance", id);
        Names.require("environment", environment);
        Names.require("application", application);
        Names.require("cluster", cluster);
        if (!dataCentre.isEmpty()) Names.require("dataCentre", dataCentre);
        if (ip.length() > IP_LENGTH_MAX)
            throw new IllegalArgumentException(
                    "ip: " + ip.length() + " characters (expected: <= " + IP_LENGTH_MAX + ")");
        if (labels.size() > LABELS_MAX)
            throw new IllegalArgumentException("labels: " + labels.size() + " (expected: <= " + LABELS_MAX + ")");
        TreeMap<String, String> sorted = new TreeMap<>();
        labels.forEach((key, value) -> {
            if (key.isEmpty() || key.length() > LABEL_LENGTH_MAX || value.length() > LABEL_LENGTH_MAX)
                throw new IllegalArgumentException("label: " + key.length() + " and " + value.length()
                        + " characters (expected: 1.." + LABEL_LENGTH_MAX + " and 0.." + LABEL_LENGTH_MAX + ")");
            sorted.put(FreeText.redact(key), FreeText.redact(value));
        });
        labels = java.util.Collections.unmodifiableMap(sorted);
    }

    /** Returns {@link #dataCentre()}, in the American spelling. */
    public String dataCenter() {
        return dataCentre;
    }

    /** Returns an instance in the default overlay, without data center, IP address or labels. */
    public static InstanceSpec of(String id, String environment, String application) {
        return new InstanceSpec(id, environment, application, Coordinate.DEFAULT_CLUSTER, "", "", Map.of());
    }

    /** Returns this instance with {@link #RESTARTABLE_LABEL}. Its id must stay the same after a restart. */
    public InstanceSpec restartable() {
        return withLabel(RESTARTABLE_LABEL, "true");
    }

    /** Returns this instance as a reader of its application's feature flags and the shared ones, whichever files it subscribes to. */
    public InstanceSpec readingFlags() {
        return readingFlags(new FlagSources(true, true));
    }

    /** Returns this instance as a reader of these flags. */
    public InstanceSpec readingFlags(FlagSources sources) {
        return withLabel(FlagSources.LABEL, sources.toLabel());
    }

    /** Returns whether this instance has asked for feature flags. */
    public boolean readsFlags() {
        return labels.containsKey(FlagSources.LABEL);
    }

    private InstanceSpec withLabel(String name, String value) {
        Map<String, String> marked = new TreeMap<>(labels);
        marked.put(name, value);
        return new InstanceSpec(id, environment, application, cluster, dataCentre, ip, marked);
    }

    /** Returns whether a rollout may restart this instance. */
    public boolean canRestart() {
        return "true".equals(labels.get(RESTARTABLE_LABEL));
    }
}
