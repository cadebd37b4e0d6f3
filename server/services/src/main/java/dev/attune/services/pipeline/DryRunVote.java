package dev.attune.services.pipeline;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.apply.VoteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The result of the instances' vote on content that is not published.
 *
 * @param summary one sentence, which names the instance and its reason after a rejection
 * @param gaps what the forecast does not cover
 */
public record DryRunVote(Outcome outcome, String summary, List<VoteResponse.Key> forecast, List<String> gaps) {
    public static final DryRunVote NO_VOTERS = unchecked("no voting instance reads these files");

    /** The verdict. */
    public enum Outcome {
        ACCEPTED,
        REJECTED,
        /** No instance of an affected application has voted. */
        UNCHECKED
    }

    public static DryRunVote unchecked(String cause) {
        return new DryRunVote(Outcome.UNCHECKED, "not checked: " + cause, List.of(), List.of());
    }

    /** Omits the forecasts of applications that import a changed file, and that the caller may not see. */
    public VoteResponse toResponse(Principal caller, String environment) {
        List<VoteResponse.Key> visible = forecast.stream()
                .filter(each -> caller.rights().allows(Verb.READ, environment, each.application(), ""))
                .toList();
        List<String> missing = new ArrayList<>(gaps);
        if (visible.size() < forecast.size()) missing.add("the forecast omits applications that you may not read");
        return new VoteResponse(outcome.name().toLowerCase(Locale.ROOT), summary, visible, missing);
    }
}
