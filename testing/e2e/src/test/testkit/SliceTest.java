package shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.testkit.TestServer;
import dev.attune.testkit.spring.AttuneConfigTest;
import dev.attune.testkit.spring.AttuneFile;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;

/** Runs in the project that PackagedTestkitIT creates, at the testkit's default level. */
@AttuneConfigTest(files = @AttuneFile(application = "orders", name = "application.yaml", text = "discount: 5"))
class SliceTest {
    @Value("${discount}")
    private volatile int discount;

    @Test
    void value_isAppliedWithoutAVote(TestServer server) {
        server.putAndAwait("test", "orders", "application.yaml", "discount: 7");

        assertThat(discount).isEqualTo(7);
    }
}
