package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.files.FileLocation;
import org.jspecify.annotations.Nullable;

/** The earliest of the releases after which most instances of an application died. Its location and number are absent if the caller may not read the file. The number 0 is a deletion. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CrashInfo(
        String environment,
        String application,
        @Nullable FileLocation location,
        @Nullable Long release,
        int releases,
        @JsonPropertyDescription("The time of the release.") String time,
        int died,
        int instances,

        @JsonPropertyDescription("The command that undoes the release. With a new version, it only lists the writes.")
        String undo,

        @Nullable SinceStart sinceStart) {
    /** The comparison with the last good start, if new processes have died. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SinceStart(
            @JsonPropertyDescription("Whether the version that died has never run well.")
            boolean newVersion,

            @Nullable @JsonPropertyDescription("Absent unless the caller may read all files of the application.")
            String changes) {}
}
