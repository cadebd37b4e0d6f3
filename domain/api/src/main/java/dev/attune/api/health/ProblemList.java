package dev.attune.api.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The problems and advice that the caller may see. Problems come first, and entries with one code are adjacent. */
public record ProblemList(
        @JsonPropertyDescription("False if the caller may not see the problems of the nodes.")
        boolean includesNodes,

        List<Entry> problems) {
    /** Something that stays wrong until its cause ends. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            @JsonPropertyDescription("problem or advice") String severity,
            String code,

            @JsonPropertyDescription("Such as a node or an application; empty for the whole cluster.")
            String subject,

            String what,
            @JsonPropertyDescription("What to do.") String next,

            @JsonPropertyDescription("When it was first seen.") @Nullable String since,

            @JsonPropertyDescription("Whether it makes the doctor fail.")
            boolean failsDoctor,

            @JsonPropertyDescription("Absent if it is about the server cluster.") @Nullable String environment,

            @JsonPropertyDescription("The affected applications; empty for the whole environment.") @Nullable List<String> applications) {
        public static Entry of(Finding finding, @Nullable String since, boolean counts) {
            return new Entry(
                    finding.severity().word(),
                    finding.code(),
                    finding.subject(),
                    finding.what(),
                    finding.next(),
                    since,
                    counts && finding.severity() == Finding.Severity.PROBLEM,
                    null,
                    null);
        }

        /** Returns a copy that names what it is about. An empty environment stands for the server cluster. */
        public Entry withScope(String environment, List<String> applications) {
            if (environment.isEmpty()) return this;
            return new Entry(
                    severity, code, subject, what, next, since, failsDoctor, environment, List.copyOf(applications));
        }
    }
}
