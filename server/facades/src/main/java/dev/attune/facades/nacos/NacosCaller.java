package dev.attune.facades.nacos;

import dev.attune.config.release.ReadingApplication;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A Nacos client, as canary rules match it.
 *
 * @param address as the client reports it, or else that of its connection
 * @param labels the labels that it reports
 */
record NacosCaller(String address, Map<String, String> labels) {
    /** A client with no address and no labels of its own. */
    static final NacosCaller ANYBODY = new NacosCaller("", Map.of());

    /** The label with the client's {@code project.name}. */
    static final String APPLICATION_LABEL = "AppName";

    private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f.:]+");
    private static final int ADDRESS_LENGTH_MAX = 64;

    /** Drops an address or labels that exceed the limits, because no rule can match them. */
    NacosCaller {
        if (address.length() > ADDRESS_LENGTH_MAX) address = "";
        Map<String, String> kept = new TreeMap<>();
        labels.forEach((name, value) -> {
            boolean fits = !name.isEmpty()
                    && name.length() <= InstanceSpec.LABEL_LENGTH_MAX
                    && value.length() <= InstanceSpec.LABEL_LENGTH_MAX;
            if (fits && kept.size() < InstanceSpec.LABELS_MAX - 2) kept.put(name, value);
        });
        kept.put("protocol", "nacos");
        labels = Map.copyOf(kept);
    }

    /** Returns a copy with one more label, unless the value is empty. */
    NacosCaller with(String label, String value) {
        if (value.isEmpty()) return this;
        Map<String, String> more = new TreeMap<>(labels);
        more.put(label, value);
        return new NacosCaller(address, more);
    }

    /** This client as an instance of the application that a file belongs to. */
    InstanceSpec instance(Coordinate file) {
        String id = ADDRESS.matcher(address).matches() && !address.contains("..") ? "nacos:" + address : "nacos";
        return ReadingApplication.clear(new InstanceSpec(
                id, file.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, "", address, labels));
    }
}
