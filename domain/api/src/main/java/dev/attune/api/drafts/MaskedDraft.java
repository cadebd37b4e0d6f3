package dev.attune.api.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** A content without the plaintext that its release would encrypt. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MaskedDraft(
        @JsonPropertyDescription(
                "Only to be shown: each such value is replaced by an invalid ciphertext. Absent if the content has none.")
        @Nullable String text) {}
