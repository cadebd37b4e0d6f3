package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The compatibility APIs of one node. */
public record FacadeList(
        @JsonPropertyDescription("Their names, as in --facade.")
        List<String> facades) {}
