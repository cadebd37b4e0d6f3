package dev.attune.e2e.console;

import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.attune.client.AttuneClient;
import dev.attune.harness.junit.Needs;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Prints how fast the console is at the sizes it is made for. Runs only when named: {@code -Dit.test=ConsoleBenchmark}. */
@Needs({"node", Needs.BROWSER})
class ConsoleBenchmark extends ConsoleFixture {
    private static final int ROUNDS = 5;
    private static final int HEAP_ROUNDS = Integer.getInteger("attune.console.heapRounds", 15);
    private static final int FILES = 10_000;
    private static final int INSTANCES = 10_000;
    private static final int AT_ONCE = 500;
    private static final int OF_ONE_CLIENT = 1_000;

    /** Remembers how long each drawing of the grid took: it is drawn whenever its place is measured. */
    private static final String WATCH_DRAWING = """
            window.drawn = [];
            window.ResizeObserver = class extends ResizeObserver {
              constructor(paint) {
                super((places, observer) => {
                  const from = performance.now();
                  paint(places, observer);
                  if (places[0].target.matches(".grid")) drawn.push(performance.now() - from);
                });
              }
            };
            true""";

    /** Writes into the palette letter by letter; the longest time until a letter's hits are drawn. */
    private static final String FIND = """
            (async () => {
              const input = document.querySelector("dialog input");
              const took = [];
              for (const letter of "app-57 file-3") {
                const from = performance.now();
                input.value += letter;
                input.dispatchEvent(new Event("input", { bubbles: true }));
                await new Promise(drawn => requestAnimationFrame(() => setTimeout(drawn)));
                took.push(performance.now() - from);
              }
              return Math.max(...took);
            })()""";

    private static final String FIRST_PAINT =
            "performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0";

    /** Records when the overview first lists an application. */
    private static final String WATCH_LOADING = """
            new MutationObserver((changes, observer) => {
              if (!document.querySelector(".favorite")) return;
              observer.disconnect();
              requestAnimationFrame(() => window.usable = performance.now());
            }).observe(document, { childList: true, subtree: true })""";

    /** Has the page read its data again, and draw the grid, 200 times. */
    private static final String REFRESH = """
            (async () => {
              for (const goal = drawn.length + 200; drawn.length < goal; ) {
                document.dispatchEvent(new Event("visibilitychange"));
                await new Promise(resume => setTimeout(resume, 50));
              }
            })()""";

    /** Turns to a page; how long until it shows a difference. */
    private static final String DIFFERENCE = """
            new Promise(done => {
              const from = performance.now();
              history.pushState(null, "", "/console/envs/prod/apps/large/files/large.yaml?tab=releases&from=1&to=2");
              dispatchEvent(new PopStateEvent("popstate"));
              const look = () => document.querySelector(".difference")
                ? requestAnimationFrame(() => done(performance.now() - from)) : setTimeout(look, 2);
              look();
            })""";

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    private void note(String what, double figure) {
        figures.computeIfAbsent(what, absent -> new ArrayList<>()).add(figure);
    }

    /** Prints the median and the range of each figure as a row of a Markdown table. */
    @AfterEach
    void printFigures() {
        figures.forEach((what, all) -> {
            Collections.sort(all);
            System.out.printf(
                    Locale.ROOT,
                    "console: | %s | %.1f (%.1f to %.1f) |%n",
                    what,
                    all.get(all.size() / 2),
                    all.get(0),
                    all.get(all.size() - 1));
        });
        figures.clear();
    }

    private double measureHeapMegabytes() {
        sendToChromium("HeapProfiler.collectGarbage");
        return sendToChromium("Runtime.getHeapUsage").get("usedSize").getAsDouble() / 1e6;
    }

    private JsonObject sendToChromium(String command) {
        return browser.page().context().newCDPSession(browser.page()).send(command);
    }

    @Test
    void tenThousandFiles() {
        List<CompletableFuture<?>> running = new ArrayList<>();
        for (int i = 0; i < FILES; i++) {
            Coordinate file = new Coordinate("large", "app-" + i / 100, "default", "file-" + i % 100 + ".properties");
            running.add(server.client().files().publish(file, Bytes.utf8("limit=" + i + "\n"), ""));
            if (running.size() < AT_ONCE) continue;
            running.forEach(CompletableFuture::join);
            running.clear();
        }
        browser.page().addInitScript(WATCH_LOADING);
        for (int round = 0; round < ROUNDS; round++) {
            sendToChromium("Network.clearBrowserCache");
            browser.open("");
            browser.sees("app-10");
            note("first paint, ms", browser.run(FIRST_PAINT).asDouble());
            browser.holds("window.usable > 0");
            note("usable, ms", browser.run("usable").asDouble());

            browser.press("Control+k");
            browser.holds("document.activeElement.type === 'search'");
            browser.write("file-99");
            browser.holds("document.querySelector('#hits')?.innerText.includes('file-99')");
            browser.run("document.querySelector('dialog input').value = ''");
            var found = browser.run(FIND);
            note("hits of a letter, ms", found.asDouble());
            note(
                    "DOM nodes",
                    browser.run("document.querySelectorAll('*').length").asDouble());
        }
    }

    @Test
    void aLargeFile() {
        StringBuilder text = new StringBuilder();
        String value = ": value " + "of a hundred characters ".repeat(4);
        for (int i = 0; text.length() < 512 * 1024; i++)
            text.append("key-").append(i).append(value).append(i).append('\n');
        server.put("prod", "large", "large.yaml", text.toString());
        server.put("prod", "large", "large.yaml", text.toString().replace("00: value", "00: another"));
        for (int round = 0; round < ROUNDS; round++) {
            browser.open("");
            browser.sees("1 of 1 server healthy");
            browser.holds("!document.querySelector('.waiting, [aria-busy=true]')");
            note("diff of a file of 512 KiB, ms", browser.run(DIFFERENCE).asDouble());
        }
    }

    @Test
    void tenThousandInstances() throws Exception {
        server.put("prod", "fleet", "application.yaml", "size: 1\n");
        List<AttuneClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < INSTANCES; i++) {
                if (i % OF_ONE_CLIENT == 0)
                    clients.add(AttuneClient.builder()
                            .endpoints(server.endpoint())
                            .token(server.token())
                            .snapshotDirectory(null)
                            .build());
                clients.get(clients.size() - 1).config(InstanceSpec.of("fleet-" + i, "prod", "fleet"));
            }
            browser.open("envs/prod/apps/fleet/files/application.yaml?key=size");
            browser.awaitSelection("1");
            browser.run(WATCH_DRAWING);
            browser.write("2");
            browser.press("Enter");
            browser.sees("Affects 10,000 instances");
            browser.releaseAtomically();
            await().pollInSameThread()
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> browser.text().contains("10,000 applied"));

            browser.run(REFRESH);
            for (var each : browser.run("drawn")) note("drawing the grid, ms", each.asDouble());
            browser.picture(Path.of("target", "grid.png"));
            double before = measureHeapMegabytes();
            for (int round = 0; round < HEAP_ROUNDS; round++) {
                browser.run("drawn.length = 0");
                browser.run(REFRESH);
                double after = measureHeapMegabytes();
                note("heap, MB", after);
                note("heap growth in 200 drawings, KB", (after - before) * 1_000);
                before = after;
            }
        } finally {
            clients.forEach(AttuneClient::close);
        }
    }
}
