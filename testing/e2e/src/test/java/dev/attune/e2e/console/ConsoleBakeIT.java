package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.MayBeRerun;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bake time in the console. It needs a node with short metric steps, which {@link ConsoleFixture} cannot start. */
@Needs({"node", Needs.BROWSER})
@MayBeRerun
class ConsoleBakeIT {
    private static final String FILE = "/api/v1/envs/prod/apps/shop/files/app.yaml";
    // The rule needs 12 complete steps before the write.
    private static final int HISTORY_REPORTS = 18;

    @OnlyInLongRun
    @Test
    void harmfulWrite_isShownWithItsChart_andUndone(@TempDir Path directory) throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(1, directory)
                .withArguments("--metric-step-ms", Integer.toString(SampleCompany.METRIC_STEP_MILLIS))) {
            cluster.start();
            var node = cluster.servers().get(0);
            RestClient rest = RestClient.of(node.endpoint()).withToken(cluster.token());
            rest.call("PUT", FILE, "status: 200\n");
            try (Browser browser = Browser.start(directory.resolve("profile"), node.address());
                    AttuneClient client = AttuneClient.builder()
                            .endpoints(node.address())
                            .token(cluster.token())
                            .snapshotDirectory(null)
                            .signalInterval(Duration.ofMillis(SampleCompany.METRIC_STEP_MILLIS))
                            .build()) {
                Config shop = client.config(InstanceSpec.of("shop-1", "prod", "shop"));
                AtomicInteger reports = new AtomicInteger();
                shop.signals().source(report -> {
                    report.accept(SampleCompany.measureRequests("count", shop.getString("status", ""), 100));
                    reports.incrementAndGet();
                });
                browser.open("envs/prod/settings");
                browser.enter(cluster.token());
                saveSettings(browser, rest);
                await().atMost(Duration.ofMinutes(1)).until(() -> reports.get() >= HISTORY_REPORTS);

                rest.call("PUT", FILE + "/keys/status", "500");
                browser.turnTo("");
                browser.clickInRow("worse-after-write", "Details");
                browser.sees("shop is worse since a write");
                browser.sees("got 5xx responses (before: 0%)");
                browser.holds("document.querySelector('.chart canvas') !== null");
                browser.click("Undo this write");
                browser.sees("status 500 200");
                browser.confirm("Undo only this");

                ConsoleFixture.awaitValue(shop, "status", "200");
                browser.holds("!document.body.innerText.includes('shop is worse')");
                browser.holds("document.querySelector('.bake-result [data-tone=failed]') !== null");
                assertThat(browser.troubles()).isEmpty();
            }
        }
    }

    /** Each form keeps the settings of the other, and the automatic undo and the protection can be turned off again. */
    private static void saveSettings(Browser browser, RestClient rest) {
        browser.fill("Bake time (seconds)", "600");
        browser.click("Undo a write automatically");
        browser.press("Control+Enter");
        awaitSettings(rest, "0 600 true");
        browser.fill("Retention (days)", "30");
        browser.press("Control+Enter");
        awaitSettings(rest, "30 600 true");
        browser.click("Undo a write automatically");
        browser.press("Control+Enter");
        awaitSettings(rest, "30 600 false");
        for (boolean protect : List.of(true, false)) {
            browser.click("Test each write on one canary");
            browser.press("Control+Enter");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> rest.json("GET", "/api/v1/envs/prod/settings", "")
                                    .path("protect")
                                    .asBoolean()
                            == protect);
        }
    }

    private static void awaitSettings(RestClient rest, String expected) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            var stored = rest.json("GET", "/api/v1/envs/prod/settings", "");
            assertThat(stored.path("keepDays") + " " + stored.path("bakeSeconds") + " "
                            + stored.path("bakeUndo").asBoolean())
                    .isEqualTo(expected);
        });
    }
}
