package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.warnings.CodedWarning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the running instances say about content that is not published.
 *
 * @param outcome {@code accepted}, {@code rejected}, or {@code unchecked} if no instance of an affected application has voted
 * @param summary one sentence, which names the instance and its reason after a rejection
 * @param forecast what each changed key would do, warnings first. Null if no vote was held
 * @param codedWarnings all warnings except those of the forecast, such as the instances and keys that it does not cover. Null for none
 * @param checks the row of the table of checks that the write would get, such as {@code canary}. Null outside protected environments
 * @param noCanary why the test of those checks would not run. Null if it would, or if they have none
 * @param conditions a sentence each for the approvals and the freeze that the write would meet. Null for none
 * @param guards the names of the protection's guards that would count. Null for none
 * @param abstained true if the outcome is {@code unchecked} because all instances have abstained; otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VoteResponse(
        String outcome,
        String summary,
        @Nullable List<Key> forecast,
        @Nullable List<CodedWarning> codedWarnings,
        @Nullable String checks,
        @Nullable String noCanary,
        @Nullable List<String> conditions,
        @Nullable List<String> guards,
        @Nullable Boolean abstained) {
    /** The outcome if an instance has agreed and none objects. */
    public static final String ACCEPTED = "accepted";

    /** The outcome if an instance objects. */
    public static final String REJECTED = "rejected";

    /** The outcome without a vote, and the effect of a key that cannot be checked before it is published. */
    public static final String UNCHECKED = "unchecked";

    /**
     * The forecast of some instances for one key. If the instances disagree, a key has several.
     *
     * @param detail the component, the overriding source or the cause of the warning; empty for none. It contains no secret
     * @param warning whether the key is set but not read, removed although it is read, or not checked
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Key(
            String application,
            String key,

            @JsonPropertyDescription("live, restart_required, overridden, not_read, unknown or unchecked")
            String effect,

            String detail,
            boolean warning,
            int instances) {}

    /** Creates a response without a forecast. */
    public VoteResponse(String outcome, String summary) {
        this(outcome, summary, null, null, null, null, null, null, null);
    }
}
