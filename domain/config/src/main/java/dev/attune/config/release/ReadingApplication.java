package dev.attune.config.release;

import dev.attune.model.config.InstanceSpec;
import java.util.Map;
import java.util.TreeMap;

/**
 * The application that a client of another config server belongs to. Such a client reads a shared file as an instance of the file's owner, so a
 * label names its own application, whose metrics judge the file.
 */
public final class ReadingApplication {
    /** The name of the label. */
    public static final String LABEL = "attune.reader";

    /** The compatibility API whose clients do not wait for changes. */
    public static final String REFRESHING_PROTOCOL = "spring-config";

    private ReadingApplication() {}

    /** Returns an instance as a client of an application, whose name must be valid. */
    public static InstanceSpec assign(InstanceSpec instance, String application) {
        Map<String, String> labels = new TreeMap<>(instance.labels());
        if (application.equals(instance.application())) labels.remove(LABEL);
        else labels.put(LABEL, application);
        return new InstanceSpec(
                instance.id(),
                instance.environment(),
                instance.application(),
                instance.cluster(),
                instance.dataCentre(),
                instance.ip(),
                labels);
    }

    /** Returns an instance without this label, which only the server may set. */
    public static InstanceSpec clear(InstanceSpec instance) {
        return instance.labels().containsKey(LABEL) ? assign(instance, instance.application()) : instance;
    }

    /** Returns the application that an instance belongs to. */
    public static String of(InstanceSpec instance) {
        return instance.labels().getOrDefault(LABEL, instance.application());
    }

    /** Returns whether an id is that of a Nacos client. Its reads name no application, which is inferred from what it listens to. */
    public static boolean isInferred(String instance) {
        return instance.startsWith("nacos:");
    }

    /** Returns whether an id is that of a Spring Cloud Config client, which gets a release only when it starts or refreshes. */
    public static boolean needsRefresh(String instance) {
        return instance.startsWith(REFRESHING_PROTOCOL + ":");
    }
}
