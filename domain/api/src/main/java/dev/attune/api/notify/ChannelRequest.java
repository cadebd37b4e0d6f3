package dev.attune.api.notify;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates or updates a channel. An absent field keeps its stored value, or gets its default in a new channel. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChannelRequest(
        @Nullable String type,
        @Nullable String url,
        @Nullable String signingKey,
        @Nullable List<String> events,
        @Nullable List<String> applications,

        @JsonPropertyDescription(
                "The address of the console for links, or empty for no links. The default is the address of this request.")
        @Nullable String consoleUrl) {
    /** Creates a request that keeps the address of the console. */
    public ChannelRequest(
            @Nullable String type,
            @Nullable String url,
            @Nullable String signingKey,
            @Nullable List<String> events,
            @Nullable List<String> applications) {
        this(type, url, signingKey, events, applications, null);
    }

    @Override
    public String toString() {
        return "ChannelRequest[type=" + type + "]";
    }
}
