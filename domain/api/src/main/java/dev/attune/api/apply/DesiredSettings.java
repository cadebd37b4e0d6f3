package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings that a source gives a file. A null field keeps its stored value. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DesiredSettings(
        @JsonProperty("public") @Nullable Boolean shared,
        @Nullable String owner,
        @Nullable List<String> tags,
        @Nullable String schema,
        @Nullable String format,
        @Nullable List<String> environmentKeys) {
    /** Keeps every stored value, unless the source has given the file settings before. */
    public static final DesiredSettings UNCHANGED = new DesiredSettings(null, null, null, null, null, null);

    /** The settings of a file that is listed without any. */
    public static final DesiredSettings DEFAULTS = new DesiredSettings(false, "", List.of(), "", null, null);

    public DesiredSettings asPublic() {
        return new DesiredSettings(true, owner, tags, schema, format, environmentKeys);
    }

    public DesiredSettings withTags(List<String> replaced) {
        return new DesiredSettings(shared, owner, replaced, schema, format, environmentKeys);
    }

    public DesiredSettings withFormat(String replaced) {
        return new DesiredSettings(shared, owner, tags, schema, replaced, environmentKeys);
    }
}
