package dev.attune.services.delivery.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.rollout.record.InstanceRef;
import org.junit.jupiter.api.Test;

final class RecentDeparturesTest {
    @Test
    void instancesThatWereToldToStop_areListedForAMinute() {
        try (TwoNodes nodes = new TwoNodes()) {
            nodes.connect("here", "", 0).stop();
            nodes.connect("there", "", 1).stop();
            nodes.connect("job", "", 1).finish();
            nodes.connect("running", "", 0);

            nodes.pass(59);
            assertThat(nodes.listDeparted("prod")).map(InstanceRef::id).containsExactlyInAnyOrder("here", "there");
            assertThat(nodes.listDeparted("staging")).isEmpty();

            nodes.pass(1);
            assertThat(nodes.listDeparted("prod")).isEmpty();
        }
    }
}
