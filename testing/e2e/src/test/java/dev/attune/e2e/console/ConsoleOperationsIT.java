package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.junit.Needs;
import dev.attune.model.config.InstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Operations in the console have the same effect on instances and pipelines as those of the CLI. */
@Needs({"node", Needs.BROWSER})
class ConsoleOperationsIT extends ConsoleFixture {
    private final List<AttuneClient> clients = new CopyOnWriteArrayList<>();

    @BeforeAll
    void raiseLevel() throws Exception {
        api("PUT", "cluster/level", "{\"level\": 6}");
    }

    @AfterEach
    void closeClients() {
        clients.forEach(AttuneClient::close);
        clients.clear();
    }

    @Test
    void canaryForOneLabel_reachesIt_isEdited_andIsReleasedWithItsDiff() throws Exception {
        List<Config> fleet = startCanaryDialog("label", 3);
        browser.click("Add label");
        browser.page().locator("dialog fieldset input").first().fill("host");
        browser.fill("Value", "h9");
        browser.sees("h2 Does not match");
        browser.sees("selects no connected instance");
        browser.fill("Value", "h1");
        browser.sees("selects 1 of 3 connected instances");
        assertThat(browser.barriers()).isEmpty();
        browser.confirm("Start canary");
        awaitValue(fleet.get(1), "pool", "20");

        browser.click("Edit values");
        setPool("30");
        browser.click("Update rule canary");
        browser.confirm("Save");
        awaitValue(fleet.get(1), "pool", "30");
        awaitContent(file("label"), "pool: 10\n");
        assertThat(api("POST", file("label") + "/gray/second/check", "{}").findValuesAsText("match"))
                .containsExactly("selected", "selected", "earlier_rule");

        browser.click("Release to all");
        browser.sees("pool 10 30");
        browser.confirm("Release to all");
        fleet.forEach(each -> awaitValue(each, "pool", "30"));
    }

    @Test
    void canaryPercentage_selectsThePreviewedInstances_andIgnoresAnUnrelatedDraft() throws Exception {
        List<Config> fleet = startCanaryDialog("share", 5);
        browser.page()
                .waitForResponse(
                        response ->
                                String.valueOf(response.request().postData()).contains("\"percent\":50"),
                        () -> browser.fill("Percent", "50"));
        browser.sees("This rule selects");
        String preview = browser.text();
        browser.confirm("Start canary");
        for (int i = 0; i < fleet.size(); i++)
            assertThat(api("GET", "envs/share/apps/shop/effective?instance=shop-" + i, "")
                            .findValuesAsText("value"))
                    .containsExactly(preview.contains("h" + i + " Selected") ? "20" : "10");

        browser.click("Content");
        setPool("99");
        browser.click("Canary rules");
        browser.clickInRow("canary", "Edit");
        browser.fill("Percent", "100");
        browser.confirm("Save");
        fleet.forEach(each -> awaitValue(each, "pool", "20"));
    }

    private List<Config> startCanaryDialog(String environment, int instances) throws Exception {
        server.put(environment, "shop", "a.yaml", "pool: 10\n");
        AttuneClient client = connect();
        List<Config> fleet = IntStream.range(0, instances)
                .mapToObj(i -> client.config(
                        new InstanceSpec("shop-" + i, environment, "shop", "default", "", "", Map.of("host", "h" + i))))
                .toList();
        browser.open(file(environment));
        setPool("20");
        browser.click("Canary rules");
        browser.click("New rule");
        return fleet;
    }

    private void setPool(String value) {
        browser.click("Edit pool");
        browser.write(value);
        browser.press("Enter");
        browser.sees(value + " Not released");
    }

    private AttuneClient connect() {
        AttuneClient client = AttuneClient.builder()
                .endpoints("http://" + server.endpoint())
                .token(server.token())
                .snapshotDirectory(null)
                .build();
        clients.add(client);
        return client;
    }

    private static String file(String environment) {
        return "envs/" + environment + "/apps/shop/files/a.yaml";
    }
}
