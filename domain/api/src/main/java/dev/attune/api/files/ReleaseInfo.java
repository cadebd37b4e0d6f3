package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** A release without its content. */
public record ReleaseInfo(
        long release,
        String kind,
        String author,
        String message,
        String time,
        long revision,

        @JsonPropertyDescription("Null for the first release.") @Nullable Long parent,

        String sha256,
        String md5,
        int size) {}
