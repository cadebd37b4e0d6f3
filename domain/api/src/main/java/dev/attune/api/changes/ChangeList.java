package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of changes, newest first. */
public record ChangeList(
        List<ChangeInfo> changes,

        @JsonPropertyDescription("The start of the next page; null on the last page.") @Nullable String before) {}
