package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;

/** A connected instance. */
public record InstanceInfo(
        String id,
        String application,
        String cluster,
        String dataCentre,
        String ip,
        String node,

        @JsonPropertyDescription("Whether it only listens and reports nothing.")
        boolean follower,

        String connected,
        Map<String, String> labels) {}
