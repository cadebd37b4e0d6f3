package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The senders of an application's metrics and logs. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SenderList(List<Entry> sources, @Nullable String since) {
    /** A sender. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String instance,
            @JsonPropertyDescription("The protocol.") String door,
            boolean joined,
            String last,
            long measurements,
            long lines,
            long refused,
            @Nullable String why,
            Map<String, Long> releases) {}
}
