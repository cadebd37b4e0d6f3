package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The firing alerts of an application. */
public record AlertList(
        List<Entry> alerts,

        @JsonPropertyDescription("The names of all alerts that were ever received.")
        List<String> known) {
    /** A firing alert. */
    public record Entry(String id, String name, long receivedMillis) {}
}
