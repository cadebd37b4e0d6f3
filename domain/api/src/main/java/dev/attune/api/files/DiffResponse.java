package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The diff between two releases. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DiffResponse(
        long from,
        long to,
        List<Line> lines,
        List<Key> keys,
        @Nullable Boolean keysLeftOut) {
    /** A line, with its number in each release that has it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Line(
            String kind, @Nullable Integer before, @Nullable Integer after, String text) {}

    /** A changed key, with its value in each release that has it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Key(
            String key,
            @Nullable String before,
            @Nullable String after,
            @Nullable String profile) {}
}
