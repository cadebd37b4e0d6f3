package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.files.FileLocation;

/** A release after which most instances of an application died. */
public record CrashInfo(
        String application,
        FileLocation location,
        long release,
        @JsonPropertyDescription("The time of the release.") String time,
        int died,
        int instances,
        @JsonPropertyDescription("The command that undoes the release.") String undo) {}
