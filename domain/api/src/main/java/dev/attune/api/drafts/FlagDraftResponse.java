package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A content after its edits, and its feature flags. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FlagDraftResponse(
        String text,

        @JsonPropertyDescription("Present if the content is not UTF-8.") @Nullable String base64,

        @JsonPropertyDescription("Absent if the content is not in flagd's format.") @Nullable List<Flag> flags) {
    /** What a flag serves. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Flag(
            String name,
            String description,
            List<String> variants,
            String defaultVariant,
            @Nullable String offVariant,

            @JsonPropertyDescription(
                    "on; off, if its rules give everybody the off variant; suspended, if it was switched off and has kept its rules; or disabled")
            String state,

            @JsonPropertyDescription("A line for each rule, and a last one for all other users.")
            List<String> serves,

            @JsonPropertyDescription("The shares of the users who are assigned at random while it is on.")
            List<Share> shares,

            @JsonPropertyDescription("The rules that apply while it is on, as they are written.")
            String rules,

            @JsonPropertyDescription("The whole flag as it is written.")
            String definition) {}

    /** A variant's share, from 0 to 1. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Share(String variant, double share) {}
}
