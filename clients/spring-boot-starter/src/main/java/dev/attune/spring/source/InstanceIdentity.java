package dev.attune.spring.source;

import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.os.LocalHostName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Builds the identity that this process reports to the server. */
final class InstanceIdentity {
    // The OpenTelemetry resource attribute for the version.
    private static final String VERSION = "service.version";

    private InstanceIdentity() {}

    /** Returns the labels that Spring's own settings give the instance. The profiles are those that are known before the import. */
    static Map<String, String> readLabels(Binder binder) {
        Set<String> profiles = new LinkedHashSet<>();
        addProfiles(binder, "include", profiles);
        addProfiles(binder, "active", profiles);
        Map<String, String> labels = new TreeMap<>();
        labels.put(
                VERSION,
                binder.bind("spring.application.version", String.class)
                        .orElseGet(() -> Launch.findJarVersion().orElse("")));
        String joined = String.join(" ", profiles);
        if (joined.length() <= InstanceSpec.LABEL_LENGTH_MAX) labels.put(ProfileFiles.LABEL, joined);
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    private static void addProfiles(Binder binder, String setting, Set<String> profiles) {
        ConfigurationPropertyName name = ConfigurationPropertyName.adapt("spring.profiles." + setting, '.');
        for (String each : binder.bind(name, Bindable.listOf(String.class)).orElse(List.of()))
            if (!each.isBlank() && profiles.add(each)) addProfiles(binder, "group." + each, profiles);
    }

    /** @param defaultLabels the result of {@link #readLabels} */
    static InstanceSpec of(
            AttuneProperties properties,
            String application,
            Map<String, String> defaultLabels,
            Supplier<String> defaultId) {
        AttuneProperties.Instance instance = properties.instance();
        String id = instance.id() == null ? defaultId.get() : instance.id();
        for (String setting : List.of(String.valueOf(properties.environment()), application, instance.cluster()))
            if (setting.contains("${"))
                throw new AttuneImportException(
                        "attune: the placeholder in " + setting + " has no value when the import runs",
                        "Set that key on the command line, in an environment variable, or in the file that has"
                                + " spring.config.import.");
        Map<String, String> labels = new TreeMap<>(instance.labels());
        defaultLabels.forEach(labels::putIfAbsent);
        // The profiles are only for display, and a restartable instance needs one more label.
        if (labels.size() >= InstanceSpec.LABELS_MAX) labels.remove(ProfileFiles.LABEL);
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
        return LocalHostName.read().replaceAll("[^A-Za-z0-9-]", "-") + "-"
                + ProcessHandle.current().pid();
    }
}
