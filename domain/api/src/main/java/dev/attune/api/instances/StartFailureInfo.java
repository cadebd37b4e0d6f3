package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;

/** The latest failed start of an application. */
public record StartFailureInfo(
        String application,
        String instance,
        String time,

        @JsonPropertyDescription("The release of each file that the instance started with.")
        Map<String, Long> releases,

        String cause) {}
