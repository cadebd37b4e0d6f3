package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.facades.spring.SpringConfig;
import dev.attune.harness.rest.RestClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class FacadeListTest {
    @Test
    void facade_isListedOnlyForItsEnvironment(@TempDir Path directory) throws Exception {
        try (OneNode node = OneNode.start(directory, "facade-list", "k1 " + Centre.key(1), new SpringConfig())) {
            RestClient rest =
                    RestClient.of(node.cli().endpoints()).withToken(node.cli().token());

            assertThat(rest.call("GET", "/api/v1/facades", "")).contains(new SpringConfig().name());
            assertThat(rest.call("GET", "/api/v1/facades?env=prod", "")).contains(new SpringConfig().name());
            assertThat(rest.json("GET", "/api/v1/facades?env=dev", "").required("facades"))
                    .isEmpty();
        }
    }
}
