package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that pages stay small however much data there is. {@link ConsoleBenchmark} measures their speed. */
@Needs({"node", Needs.BROWSER})
@OnlyInLongRun
class ConsoleLimitsIT extends ConsoleFixture {
    private static final int FILES = 2_000;
    private static final int INSTANCES = 1_000;
    private static final int AT_ONCE = 500;

    @Test
    void searchAmongManyFiles_drawsOnlySomeHits() {
        List<CompletableFuture<?>> running = new ArrayList<>();
        for (int i = 0; i < FILES; i++) {
            Coordinate file = new Coordinate("large", "app-" + i / 100, "default", "file-" + i % 100 + ".properties");
            running.add(server.client().files().publish(file, Bytes.utf8("limit=" + i + "\n"), ""));
            if (running.size() < AT_ONCE) continue;
            running.forEach(CompletableFuture::join);
            running.clear();
        }
        browser.open("");
        browser.sees("1 of 1 server healthy");

        browser.press("Control+k");
        browser.holds("document.activeElement.type === 'search'");
        browser.write("file-");
        browser.holds("document.querySelector('#hits')?.innerText.includes('file-')");
        assertThat(browser.run("document.querySelectorAll('*').length").asInt())
                .as("elements of the page")
                .isLessThan(1_500);
    }

    @Test
    void diffOfALargeFile_isShown() {
        StringBuilder text = new StringBuilder();
        String value = ": value " + "of a hundred characters ".repeat(4);
        for (int i = 0; text.length() < 500_000; i++)
            text.append("key-").append(i).append(value).append(i).append('\n');
        server.put("prod", "large", "large.yaml", text.toString());
        server.put("prod", "large", "large.yaml", text.toString().replace("00: value", "00: another"));
        browser.open("envs/prod/apps/large/files/large.yaml?tab=releases&from=1&to=2");
        browser.sees("97 unchanged lines 98 98 key-97");
        browser.sees("93 unchanged lines 198 198 key-197");
        browser.click("Compare the values too");
        browser.holds("document.querySelector('.values')?.innerText.includes('key-100')");
    }

    @Test
    void aFileOfFiftyThousandKeys_isDrawnInPortions() {
        String text = IntStream.range(0, 50_000)
                .mapToObj(i -> "key-" + i + "=before\n")
                .collect(Collectors.joining());
        server.put("prod", "widest", "widest.properties", text);
        server.put("prod", "widest", "widest.properties", text.replace("before", "after"));

        browser.open("envs/prod/apps/widest/files/widest.properties");
        browser.click("Show more (49,900 left)");
        browser.holds("document.querySelectorAll('.keys tbody tr').length === 200");
        browser.fill("Filter keys", "key-49999");
        browser.holds("document.querySelector('.keys tbody code').innerText === 'key-49999'");

        browser.open("envs/prod/apps/widest/files/widest.properties?tab=releases&from=1&to=2");
        browser.sees("Show more (99,000 left)");
        browser.click("Compare the values too");
        browser.holds("document.querySelectorAll('.values code').length === 100");
        browser.holds("document.querySelectorAll('.difference tr').length === 1000");
    }

    @Test
    void rolloutToManyInstances_isDrawnWithoutAnElementForEach() {
        server.put("prod", "fleet", "application.yaml", "size: 1\n");
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(server.endpoint())
                .token(server.token())
                .snapshotDirectory(null)
                .build()) {
            for (int i = 0; i < INSTANCES; i++) client.config(InstanceSpec.of("fleet-" + i, "prod", "fleet"));
            browser.open("envs/prod/apps/fleet/files/application.yaml?key=size");
            browser.awaitSelection("1");
            browser.write("2");
            browser.press("Enter");
            browser.sees("Affects 1,000 instances");
            browser.releaseAtomically();
            browser.sees("1,000 applied");
            browser.holds("document.querySelector('.grid') !== null");
            assertThat(browser.run("document.querySelectorAll('*').length").asInt())
                    .isLessThan(INSTANCES);
        }
    }
}
