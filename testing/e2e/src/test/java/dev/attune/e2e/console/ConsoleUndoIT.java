package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.attune.client.AttuneClient;
import dev.attune.harness.junit.Needs;
import dev.attune.model.config.InstanceSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The history undoes single writes, and shows each write once. */
@Needs({"node", Needs.BROWSER})
class ConsoleUndoIT extends ConsoleFixture {

    @Test
    void undoOfOneRow_keepsTheLaterEmergency_andMarksTheRow() throws Exception {
        String file = prepareIncident("one");
        browser.clickInRow("Larger pool", "Undo only this");
        browser.sees("pool 99 10");
        browser.confirm("Undo only this");

        awaitContent(file, "pool: 10\ncheckout: false\n");
        browser.sees("Undone by");
    }

    @Test
    void timelineAndRolloutPage_nameAWriteByTheSameNumber() throws Exception {
        server.put("numbered", "shop", "a.yaml", "v: 1\n");
        api("POST", "envs/numbered/rollouts", """
                {"strategy": "atomic", "files": [{"application": "shop", "file": "a.yaml", "text": "v: 2"}]}""");
        String write = "Write " + api("GET", "envs/numbered/rollouts/1", "").path("write");
        browser.open("envs/numbered/timeline");

        browser.sees(write + " Released");
        browser.click("Rollout 1");
        browser.sees("#1 · shop");
        browser.sees(write);
    }

    @Test
    void rollbackToATime_warnsOfTheEmergency_withoutScrolling() throws Exception {
        prepareIncident("all");
        browser.clickInRow("Larger pool", "Undo this and later");

        browser.sees("checkout Emergency value");
        PlaywrightAssertions.assertThat(browser.page().getByText("This undoes an emergency release of checkout."))
                .isInViewport();
    }

    @Test
    void rollbackToATime_asksAboutSecretsThatChangedWithOtherKeys() throws Exception {
        String other = prepareIncident("rotated").replace("z.yaml", "a.yaml");
        browser.clickInRow("Larger pool", "Undo this and later");
        browser.assertBlocked("Undo", "keep or restore the secrets");

        browser.click("Keep the current secrets");
        browser.holds("!document.querySelector('dialog').innerText.includes('changes a secret')");

        browser.confirm("Undo");

        assertThat(download(other)).asString(StandardCharsets.UTF_8).startsWith("v: 1\n");
        awaitContent(other + "?secrets=reveal&key=password", "two");
    }

    @Test
    void releases_omitMergedCopies() throws Exception {
        String file = prepareIncident("copies");
        api("PUT", file + "/gray/trial", "{\"text\": \"pool: 5\\ncheckout: false\\n\", \"percent\": 100}");
        api("PUT", file + "/keys/log?message=Debugging", "debug");
        try (AttuneClient client = AttuneClient.builder()
                .endpoints("http://" + server.endpoint())
                .token(server.token())
                .snapshotDirectory(null)
                .build()) {
            client.config(InstanceSpec.of("shop-1", "copies", "shop"));
            browser.open(file + "?tab=releases");

            browser.sees("Debugging");
            browser.sees("r5 on 1 of 1");
            assertThat(browser.text()).doesNotContain("merged with");
        }
    }

    private String prepareIncident(String environment) throws Exception {
        String application = "envs/" + environment + "/apps/shop";
        String file = application + "/files/z.yaml";
        List<String> others = List.of("a.yaml", "b.yaml", "c.yaml", "d.yaml", "e.yaml", "f.yaml");
        for (String each : others) server.put(environment, "shop", each, "v: 1\npassword: '{secret}one'\n");
        server.put(environment, "shop", "z.yaml", "pool: 10\ncheckout: true\n");
        api("PUT", file + "/keys/pool?message=Larger+pool", "99");
        for (String each : others) server.put(environment, "shop", each, "v: 2\npassword: '{secret}two'\n");
        api("PUT", file + "/keys/checkout?emergency=true&message=Double+charges", "false");
        logIn(server.token());
        browser.open(application + "/timeline");
        return file;
    }
}
