package dev.attune.config.instance;

import dev.attune.model.Bytes;
import dev.attune.model.config.Names;

/**
 * Selects the instances of an application or of an environment.
 *
 * @param application empty for all applications
 */
public record InstanceScope(String environment, String application) {
    public InstanceScope {
        Names.require("environment", environment);
        if (!application.isEmpty()) Names.require("application", application);
    }

    /** Returns the application in the key of an {@link InstanceSummary} or an {@link InstanceRecord}. */
    public static InstanceScope parse(Bytes key) {
        String[] path = key.toUtf8().split("/", -1);
        return new InstanceScope(path[1], path[2]);
    }

    /** Returns whether this scope selects the instances of an application. */
    public boolean includes(InstanceScope one) {
        return application.isEmpty() ? environment.equals(one.environment) : equals(one);
    }

    /** Returns the part of a key that selects this scope. */
    public String toPrefix() {
        return application.isEmpty() ? environment.concat("/") : String.join("/", environment, application, "");
    }
}
