package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Everybody who can read or change a file. */
public record AccessReview(
        List<Holder> holders,

        @JsonPropertyDescription("What the review cannot know, as sentences.")
        List<String> limits) {
    /** Somebody with access. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Holder(
            @JsonPropertyDescription("user, login, token, group, external-group or trust-rule.")
            String kind,

            String name,

            @JsonPropertyDescription(
                    "A token's id, ldap or oidc, or the subject and claims of a trust rule's workloads; otherwise empty.")
            String detail,

            @JsonPropertyDescription("The verbs on the file itself.")
            List<String> verbs,

            @JsonPropertyDescription("read and read-secret, if the holder has them only through other files.")
            List<String> indirectVerbs,

            @JsonPropertyDescription("Those other files, which import the file or refer to its keys.")
            List<String> through,

            List<Source> sources,

            @JsonPropertyDescription("Present for a token.") @Nullable TokenActivity activity) {}

    /** A role or a grant that gives the access. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Source(
            @Nullable String role,

            @JsonPropertyDescription("The group that has the grant.") @Nullable String group,

            @Nullable String grant) {}
}
