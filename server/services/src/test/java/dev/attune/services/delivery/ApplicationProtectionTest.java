package dev.attune.services.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.health.canary.Visibility;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.traffic.TrafficSurvey.Application;
import dev.attune.services.instances.traffic.TrafficSurvey.Senders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ApplicationProtectionTest {
    private static final Set<String> BOTH = Set.of("a", "b");
    private static final ConnectedReaders VOTERS = ConnectedReaders.NONE.withVoters(2);
    private static final ConnectedReaders LISTENERS = new ConnectedReaders(0, BOTH, 0);

    @Test
    void twoInstancesWithSeries_getACanary_whetherTheyVoteOrNot() {
        for (ConnectedReaders each : List.of(VOTERS, LISTENERS, new ConnectedReaders(1, Set.of("b"), 0)))
            assertThat(describe(each, Visibility.CANARY, match(BOTH))).startsWith("a canary and the bake time");
    }

    @Test
    void instancesThatCannotBeCanaries_areNamed() {
        assertThat(describe(VOTERS.withVoters(1), Visibility.CANARY, match(BOTH)))
                .isEqualTo("only the bake time: it has only one instance");
        assertThat(describe(new ConnectedReaders(1, Set.of(), 1), Visibility.CANARY, match(BOTH)))
                .contains("read at their start");
        assertThat(describe(LISTENERS, Visibility.CANARY, match(Set.of("a")))).contains("series for each instance");
    }

    @Test
    void everythingThatIsMissing_isNamed() {
        assertThat(describe(VOTERS.withVoters(1), Visibility.NO_REPORTS, Senders.UNKNOWN))
                .startsWith("it has only one instance, and reports no metrics");
        assertThat(describe(VOTERS.withVoters(1), Visibility.FEW_REQUESTS, match(Set.of("a"))))
                .endsWith("has only one instance, and has too few requests for a canary");
        assertThat(describe(new ConnectedReaders(0, Set.of(), 1), Visibility.NO_REPORTS, importNothing("it is down")))
                .contains("has only one instance", "read at their start", "it is down");
    }

    @Test
    void clientsThatMustRefresh_getNoPromiseOfAnUndo() {
        Application traffic = new Application(2, Visibility.CANARY, match(Set.of("spring-config:a")));

        assertThat(new ApplicationProtection(traffic, new ConnectedReaders(0, Set.of(), 2)).describe())
                .endsWith("an undo reaches its Spring Cloud Config clients only when they refresh");
    }

    @Test
    void sendersThatMatchNoInstance_areNamed() {
        for (ConnectedReaders each : List.of(VOTERS, LISTENERS))
            assertThat(describe(each, Visibility.CANARY, match(Set.of(), "ns.pod.app")))
                    .contains("match no instance: ns.pod.app");
    }

    @Test
    void withoutMetrics_theAdviceIsAStepThatWasNotTaken() {
        assertThat(describe(VOTERS, Visibility.NO_REPORTS, Senders.UNKNOWN)).contains("Actuator");
        assertThat(describe(LISTENERS, Visibility.NO_REPORTS, Senders.UNKNOWN)).contains("--prometheus");
        assertThat(describe(LISTENERS, Visibility.NO_REPORTS, importNothing("")))
                .contains("no request metrics in Prometheus");
        assertThat(describe(LISTENERS, Visibility.CANARY, importNothing("Prometheus is down")))
                .isEqualTo("it cannot be judged at present: Prometheus is down");
    }

    @Test
    void outageOfPrometheus_refusesAWrite_onlyIfItsEndWouldAllowACanary() {
        Senders down = new Senders(Set.of(), List.of(), List.of(), "it is unreachable", true, true, false);

        for (ConnectedReaders each : List.of(VOTERS, LISTENERS))
            assertThatThrownBy(() -> requireMetrics(down, "shop", each))
                    .hasMessageContainingAll("shop cannot be judged at present: it is unreachable", "--intended");
        assertThatCode(() -> {
                    requireMetrics(down, "shop", VOTERS.withVoters(1));
                    requireMetrics(down, "cart", VOTERS);
                    requireMetrics(importNothing("too many series"), "shop", VOTERS);
                })
                .doesNotThrowAnyException();
    }

    private static void requireMetrics(Senders ofShop, String reader, ConnectedReaders readers) {
        new CanaryChoice(Map.of("shop", new Application(2, Visibility.NO_REPORTS, ofShop)))
                .requireMetrics(() -> Map.of(reader, readers));
    }

    /** Returns what the list says, after checking that a write gets the same. */
    private static String describe(ConnectedReaders readers, Visibility visibility, Senders senders) {
        Application traffic = new Application(readers.count(), visibility, senders);
        String listed = new ApplicationProtection(traffic, readers).describe();
        FleetTally votes =
                new FleetTally(readers.voters() == 0 ? Map.of() : Map.of("shop", readers.voters()), List.of(), 0, "");
        CanaryChoice choice = new CanaryChoice(Map.of("shop", traffic));
        Optional<String> obstacle = choice.hasCandidate()
                ? choice.findObstacle(votes, List.of(), Map.of("shop", readers), false)
                : Optional.of(choice.explainTrafficGap("shop", readers));
        if (obstacle.isEmpty()) assertThat(listed).startsWith("a canary");
        else assertThat(listed).endsWith("it " + obstacle.get().substring("shop ".length()));
        return listed;
    }

    private static Senders match(Set<String> matched, String... unmatched) {
        return new Senders(matched, List.of(unmatched), List.of(), "", false, false, false);
    }

    private static Senders importNothing(String outage) {
        return new Senders(Set.of(), List.of(), List.of(), outage, false, true, false);
    }
}
