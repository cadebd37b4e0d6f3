package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The report of an instance that takes part in rollouts over HTTP. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ParticipantReport(
        @Nullable List<FileState> files, @Nullable Vote answer) {
    /** The outcome of one release. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FileState(
            @Nullable String file,
            long release,
            boolean applied,
            @Nullable String reason,
            @Nullable List<Key> keys) {}

    /** The effect of a changed key. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Key(
            @Nullable String key,
            @Nullable String effect,
            @Nullable String detail) {}

    /** The response to a directive, with the rollout and the step of that directive. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Vote(
            @Nullable String kind,
            long rollout,
            long step,
            @Nullable String reason) {}
}
