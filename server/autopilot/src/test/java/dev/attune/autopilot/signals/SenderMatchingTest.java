package dev.attune.autopilot.signals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.services.instances.InstanceQuery.Sender;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SenderMatchingTest {
    private static final SignalScope SEARCH = new SignalScope("prod", "search");
    private static final long NOW = 1_700_000_400_000L;

    private final LeaderSignalStore store = SignalStoreFixture.createLeader(
            SEARCH,
            List.of(
                    new Sender("search-0", "10.0.0.1", Map.of(), Map.of()),
                    new Sender("web", "10.0.0.2", Map.of(), Map.of()),
                    new Sender("web:2", "10.0.0.2", Map.of(), Map.of())),
            NOW);

    private String report(String sender, Map<String, String> attributes, int second) {
        SignalStoreFixture.report(store, SEARCH, sender, attributes, NOW + 1_000L * second);
        MetricCoverage found = store.readCoverage(SEARCH, NOW + 1_000L * second);
        return found.matched() + " " + found.unmatched() + " " + found.ambiguous();
    }

    @ParameterizedTest
    @CsvSource({
        "shop.search-0.app,none,,[search-0] [] []",
        "uuid,host.name,search-0,[search-0] [] []",
        "uuid,k8s.pod.name,search-0,[search-0] [] []",
        "uuid,k8s.pod.ip,10.0.0.1,[search-0] [] []",
        "shop.search-9.app,host.name,search-9,[] [shop.search-9.app] []",
        "uuid,host.name,web,[] [] [uuid]"
    })
    void sender_isMatchedByPodHostOrAddress(String sender, String key, String value, String expected) {
        assertThat(report(sender, Map.of(key, String.valueOf(value)), 0)).isEqualTo(expected);
    }

    @Test
    void restartedSender_takesOver_butTwoAtOnceAreAmbiguous() {
        Map<String, String> host = Map.of("host.name", "search-0");
        report("first", host, 0);
        assertThat(report("second", host, 10)).isEqualTo("[search-0] [] []");
        for (int second = 20; second < 120; second += 10) {
            report("first", host, second);
            report("second", host, second);
        }
        assertThat(report("first", host, 120)).isEqualTo("[] [] [first, second]");
    }
}
