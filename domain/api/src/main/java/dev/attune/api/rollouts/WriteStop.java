package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who or what has stopped a write before it was released. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WriteStop(
        @JsonPropertyDescription(
                "person, cancel (by the writer), override (another rollout), source (it has other values now), guard, failure or rejection (of an instance), untested or inconclusive")
        String cause,

        @JsonPropertyDescription("Whose command or write has stopped it. Absent if Attune has.") @Nullable String by,

        @JsonPropertyDescription("The applications that made it fail, if they are known.") @Nullable List<String> harmed,

        @JsonPropertyDescription("The command that repeats the write, if that is advised.") @Nullable String repeatCommand,

        @JsonPropertyDescription(
                "True if the harm may be what the writer wants, so that this command has --intended; otherwise absent.")
        @Nullable Boolean mayBeIntended) {}
