package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connected instances that a canary rule would select. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CanaryPreview(
        @JsonPropertyDescription("How many instances get the file, in applications that the caller may read.")
        int count,

        int selected,

        @JsonPropertyDescription("The first 100, starting with the selected ones.")
        List<Entry> instances,

        @JsonPropertyDescription("The nodes whose instances are missing; absent if all nodes responded.") @Nullable List<UnreachableNode> unreachable) {
    /** An instance, and whether it would get the content of the rule. */
    public record Entry(
            InstanceInfo instance,

            @JsonPropertyDescription("selected, earlier_rule, outside_percentage or no_match")
            String match) {}
}
