package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The configuration that an instance would receive. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EffectiveResponse(
        long revision,
        List<Entry> files,

        @JsonPropertyDescription("Only with render=true.") @Nullable List<Template> templates) {
    /** A template, with either its result or the reason why it cannot be rendered. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Template(
            String file, @Nullable String text, @Nullable String error) {}

    /** A file and its merged keys. */
    public record Entry(String file, String cluster, long release, boolean gray, String sha256, List<Key> keys) {}

    /** A key, with either its value or a masked value. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Key(
            String key,
            @Nullable String value,
            @Nullable String maskedValue,
            String layer,
            @Nullable String declared,
            @Nullable String tunedBy,
            @Nullable List<String> unresolved) {}
}
