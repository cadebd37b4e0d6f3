package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The revision at which a release was deleted. */
public record PurgeResponse(
        long revision,

        @JsonPropertyDescription("Other releases of the file with the same content, which were not deleted.")
        List<Long> sameContent) {}
