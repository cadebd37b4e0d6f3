package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a file comes from. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FileSource(
        @JsonPropertyDescription("The source that applies the file; absent for none.") @Nullable String source,

        @JsonPropertyDescription("The path of the file in that source.") @Nullable String origin,

        @JsonPropertyDescription("The keys with an emergency release that apply and promote do not undo.")
        List<String> emergencyKeys,

        @JsonPropertyDescription("The undone keys, whose values apply and promote do not release again.") @Nullable List<String> rollbackKeys) {}
