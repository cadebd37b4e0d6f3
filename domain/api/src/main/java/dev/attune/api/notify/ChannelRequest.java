package dev.attune.api.notify;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates or updates a channel. An absent field keeps its stored value, or gets its default in a new channel. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChannelRequest(
        @Nullable String type,
        @Nullable String url,
        @Nullable String signingKey,
        @Nullable List<String> events,
        @Nullable List<String> applications) {
    @Override
    public String toString() {
        return "ChannelRequest[type=" + type + "]";
    }
}
