package dev.attune.api.notify;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The origins that notifications may be sent to, such as {@code https://hooks.slack.com}. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Destinations(@Nullable List<String> destinations) {}
