package dev.attune.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.client.config.Config;
import dev.attune.model.AttuneException;
import dev.attune.model.config.InstanceSpec;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(120)
@ExtendWith(AttuneExtension.class)
final class TestServerTest {
    private static final String FILE = "app.yaml";

    @Test
    void putAndAwait_returnsOnlyForAnAppliedValue(TestServer server) {

        assertThatThrownBy(() -> server.putAndAwait("test", "orders", FILE, "size: 1"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("No connected instance");
        try (Config config = server.config("orders-1", "test", "orders")) {
            assertThat(server.putAndAwait("test", "orders", FILE, "size: 2")).isEqualTo(2);
            assertThat(config.get("size")).contains("2");

            config.guard(change -> Optional.of("too large"));

            assertThatThrownBy(() -> server.putAndAwait("test", "orders", FILE, "size: 3"))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("too large");
        }
    }

    @Test
    void put_acceptsWhatLooksLikeAnAccident(TestServer server) {
        server.put("test", "odd", "db-dev.yaml", "size: 1");

        assertThat(server.put("test", "odd", "db.yaml", "size: 2")).isEqualTo(1);
        assertThat(server.put("test", "odd", "db.yaml", "")).isEqualTo(2);
    }

    @Test
    void setFlag_keepsTheOtherFlags_andReturnsWhenTheyAreApplied(TestServer server) {
        try (Config config = server.client()
                .optional()
                .config(InstanceSpec.of("shop-1", "test", "shop").readingFlags())) {
            server.setFlag("test", "shop", "new-ui", true);
            server.setFlag("test", "shop", "limit", 5);

            assertThat(config.text("flags.json").orElseThrow().toUtf8())
                    .containsIgnoringWhitespaces("{\"on\":true}", "{\"test\":5}");
        }
    }

    @Test
    void setFlag_ofTheSharedFile_returnsWhenItsReadersHaveIt(TestServer server) {
        server.put("shared", "shop", FILE, "size: 1");
        try (Config config = server.client()
                .config(InstanceSpec.of("shop-1", "shared", "shop").readingFlags())) {
            for (int limit = 1; limit <= 3; limit++) {
                server.setFlag("shared", "flags", "limit", limit);

                assertThat(config.text("flags:flags.json").orElseThrow().toUtf8())
                        .containsIgnoringWhitespaces("{\"test\":" + limit + "}");
            }
        }
    }

    @Test
    void assertRefused_passesOnlyIfAnInstanceObjects(TestServer server) {
        server.put("test", "cart", FILE, "size: 1");
        try (Config config = server.config("cart-1", "test", "cart")) {
            assertThatThrownBy(() -> server.assertRefused("test", "cart", FILE, "size: 2"))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("was published");
            assertThatThrownBy(() -> server.assertRefused("test", "cart", FILE, "size: ["))
                    .hasCauseInstanceOf(AttuneException.class);

            server.putAndAwait("test", "cart", FILE, "size: 2");
            config.guard(change -> Optional.of("too large"));

            assertThat(server.assertRefused("test", "cart", FILE, "size: 3")).contains("too large");
            assertThat(config.get("size")).contains("2");
        }
    }
}
