package dev.attune.services.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.services.write.DryRunVote;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DryRunTallyTest {
    @Test
    void acceptedVote_namesOnlyUnresponsiveInstances() {
        assertThat(summarize(Response.State.AGREED)).isEqualTo("accepted by 2 of 2 instances");
        assertThat(summarize(Response.State.AWAITED))
                .isEqualTo("accepted by 1 of 2 instances; no response from shop-2");
    }

    @Test
    void unresponsiveInstance_isAWarning() {
        List<CodedWarning> added = new ArrayList<>(vote(Response.State.AWAITED).warnings());
        added.removeAll(vote(Response.State.AGREED).warnings());

        assertThat(added).extracting(CodedWarning::code).containsExactly("not-checked");
    }

    @Test
    void applicationWithoutAVote_isAWarning_ifItAbstainsOrIsExpected() {
        FleetTally votes = FleetTally.of(List.of(
                new Response("shop", "shop/1", Response.State.AGREED, ""),
                new Response("billing", "billing/1", Response.State.ABSTAINED, "it is starting"),
                new Response("mail", "mail/1", Response.State.ABSTAINED, "it is starting")));

        assertThat(new DryRunTally(votes, List.of(), Set.of("shop", "search"))
                        .toVote()
                        .warnings())
                .extracting(CodedWarning::message)
                .filteredOn(each -> each.startsWith("no instance of"))
                .containsExactly(
                        "no instance of billing has checked the release",
                        "no instance of mail has checked the release",
                        "no instance of search has checked the release");
    }

    private static String summarize(Response.State second) {
        return vote(second).summary();
    }

    private static DryRunVote vote(Response.State second) {
        FleetTally votes = FleetTally.of(List.of(
                new Response("shop", "shop-1", Response.State.AGREED, ""), new Response("shop", "shop-2", second, "")));
        return new DryRunTally(votes, List.of(), Set.of()).toVote();
    }
}
