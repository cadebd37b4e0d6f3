package dev.attune.services.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LegacyKeyAliasesTest {
    @Test
    void keysOfMaps_areFoundByTheirFirstNamesTooAndListsOnlyByTheirOwn() {
        Map<String, String> keys = new LinkedHashMap<>();
        for (String each :
                new String[] {"plain", "texts[404]", "routes[/x.y].to", "hosts[0]", "hosts[1]", "pools[0].ids[7]"})
            keys.put(each, each);

        Map<String, String> withAliases = LegacyKeyAliases.addTo(keys);

        assertThat(withAliases)
                .hasSize(9)
                .containsAllEntriesOf(keys)
                .containsEntry("texts.404", "texts[404]")
                .containsEntry("routes.[/x.y].to", "routes[/x.y].to")
                .containsEntry("pools[0].ids.7", "pools[0].ids[7]");
        assertThat(LegacyKeyAliases.addTo(Map.of("hosts[0]", "a"))).hasSize(1);
    }
}
