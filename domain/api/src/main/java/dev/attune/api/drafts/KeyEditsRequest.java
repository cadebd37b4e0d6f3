package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The edits of one write. */
public record KeyEditsRequest(
        @JsonPropertyDescription("Applied in this order; at most 100.") @Nullable List<DraftRequest.Edit> edits) {}
