package dev.attune.spring.source;

import dev.attune.model.config.InstanceSpec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Builds the identity that this process reports to the server. */
final class InstanceIdentity {
    // The OpenTelemetry resource attribute for the version.
    private static final String VERSION = "service.version";

    private InstanceIdentity() {}

    /** @param version the version of the application's code; empty if unknown */
    static InstanceSpec of(
            AttuneProperties properties, String application, String version, Supplier<String> defaultId) {
        AttuneProperties.Instance instance = properties.instance();
        String id = instance.id() == null ? defaultId.get() : instance.id();
        for (String setting : List.of(String.valueOf(properties.environment()), application, instance.cluster()))
            if (setting.contains("${"))
                throw new AttuneImportException(
                        "attune: the placeholder in " + setting + " has no value when the import runs",
                        "Set that key on the command line, in an environment variable, or in the file that has"
                                + " spring.config.import.");
        SortedMap<String, String> labels = new TreeMap<>(instance.labels());
        if (!version.isEmpty()) labels.putIfAbsent(VERSION, version);
        try {
            return new InstanceSpec(
                    id,
                    Objects.requireNonNullElse(properties.environment(), ""),
                    application,
                    instance.cluster(),
                    instance.dataCentre(),
                    instance.ip(),
                    labels);
        } catch (IllegalArgumentException e) {
            throw new AttuneImportException(
                    "attune: " + e.getMessage(), "Correct attune.environment, attune.application or attune.instance.");
        }
    }

    static String defaultId() {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            // The host cannot resolve its own name, but the process still needs an id.
            host = "localhost";
        }
        return host.replaceAll("[^A-Za-z0-9-]", "-") + "-"
                + ProcessHandle.current().pid();
    }
}
