package dev.attune.api.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The address of something that has changed. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Notice(
        @JsonPropertyDescription("file, change, rollout, instances, settings or decision")
        String what,

        String environment,
        @Nullable String application,
        @Nullable String cluster,
        @Nullable String file,
        @Nullable Long release,
        @Nullable String id,
        @Nullable String policy,
        @Nullable Long number) {
    public static Notice ofFile(String environment, String application, String cluster, String file, long release) {
        return new Notice("file", environment, application, cluster, file, release, null, null, null);
    }

    public static Notice ofChange(String environment, String id) {
        return new Notice("change", environment, null, null, null, null, id, null, null);
    }

    public static Notice ofRollout(String environment, long number) {
        return new Notice("rollout", environment, null, null, null, null, null, null, number);
    }

    public static Notice ofInstances(String environment, String application) {
        return new Notice("instances", environment, application, null, null, null, null, null, null);
    }

    public static Notice ofSettings(String environment) {
        return new Notice("settings", environment, null, null, null, null, null, null, null);
    }

    public static Notice ofDecision(String environment, String application, String policy, long number) {
        return new Notice("decision", environment, application, null, null, null, null, policy, number);
    }
}
