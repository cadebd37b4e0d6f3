package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.AttuneException;
import dev.attune.testkit.TestConfig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs in the project that PackagedTestkitIT creates. */
@SpringBootTest(properties = "discount=5")
class WithoutServerTest {
    @Test
    void existingTest_usesItsOwnValues(@Autowired Shop shop) {
        assertThat(shop.show()).contains("5");
    }

    @Test
    void serverAndItsLibraries_areNotOnTheClassPath() {
        for (String name : List.of("dev.attune.server.node.AttuneNode", "io.vertx.core.Vertx", "picocli.CommandLine"))
            assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void testConfig_usesTheParsersOfTheServer() {
        try (TestConfig test = TestConfig.ofFile("app.yaml", "size: 1")) {
            test.set("size", "2");

            assertThat(test.config().get("size")).contains("2");
            assertThatThrownBy(() -> test.put("app.yaml", "size: [")).isInstanceOf(AttuneException.class);
        }
    }
}
