package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The templates of an application's log lines. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LogTemplateList(
        List<Entry> templates, @Nullable String since) {
    /** A template. */
    public record Entry(String id, String level, long lines, String first, String template, List<String> examples) {}
}
