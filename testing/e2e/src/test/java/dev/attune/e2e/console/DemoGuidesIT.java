package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guides to rollouts and to the console on {@code attune demo}, and takes the pictures of the latter. */
@Needs({"node", Needs.BROWSER})
@OnlyInLongRun
@Tag("exclusive")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class DemoGuidesIT {
    private static final Path BIN =
            Path.of("../../dist/target/attune/bin").toAbsolutePath().normalize();
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final String SET = "attune set demo/orders/application.yaml ";
    private static final String RELEASE = "attune release demo --set orders/application.yaml:";

    private final Map<String, String> environment = new HashMap<>();
    private RunningProcess demo;
    private String server;
    private String ann;
    private String bob;

    @BeforeAll
    void startDemo() throws Exception {
        environment.put("ATTUNE_WAIT_FOR_CACHE", "1");
        demo = ProcessLauncher.of(BIN + "/attune", "demo", "--no-tour")
                .environment(environment)
                .start();
        server = demo.awaitValue("Console: ", TIMEOUT).replace("/console/", "");
        ann = demo.awaitValue("Token of ann (administrator): ", TIMEOUT);
        bob = demo.awaitValue("Token of bob (publisher): ", TIMEOUT);
        environment.put("PATH", BIN + ":" + System.getenv("PATH"));
        for (String name : List.of("ATTUNE_ENDPOINTS", "ATTUNE_TOKEN_FILE"))
            environment.put(name, demo.awaitValue("  export " + name + "=", TIMEOUT));
    }

    @AfterAll
    void stopDemo() throws InterruptedException {
        demo.stop(TIMEOUT);
    }

    @Test
    @Order(1) // The guide names a rollout by its number.
    void rolloutsGuide_hasItsOutcomes() throws Exception {
        follow(SET + "prices.discount-percent 15", "live on 3 of 3 instances");
        follow(SET + "prices.discount-percent 900", "Refused. Nothing was published");
        follow(SET + "prices.currency CHF", "The write was undone");
        follow(
                RELEASE + "prices.discount-percent=20 --strategy staged --stage 1:600 --stage 2:600",
                "rollout 2 started");
        follow("attune rollout advance demo 2", "rollout 2");
        follow("attune rollout abort demo 2 -m 'The margin is too low'", "rollout 2");
        follow("attune rollout watch demo 2", "stopped at stage 2 (3 on the previous release)");
        follow(
                RELEASE + "carrier.failing=0.5 --strategy staged --stage 1:180 --guard default --wait",
                "more often than the margin allows");
    }

    @Test
    @Order(2)
    void consoleGuide_takesAChangeThroughReviewCanaryReleaseAndUndo(@TempDir Path profile) throws Exception {
        assertThat(run(SET + "prices.discount-percent 0")).doesNotContain("attune: ");
        try (Browser browser = Browser.start(profile, server)) {
            browser.page().setViewportSize(1280, 800);
            logIn(browser, ann);
            click(browser, "Settings");
            browser.fill("Approvals", "1");
            click(browser, "Save");
            browser.sees("Saved");
            requestApproval(browser);

            logIn(browser, bob);
            click(browser, "Review");
            browser.sees("3 × orders");
            ManualPicturesIT.take(browser, "guide-review");
            click(browser, "Approve", "Release…");
            browser.confirm("Release to demo");

            browser.sees("1 applied · 2 validated");
            ManualPicturesIT.take(browser, "guide-canary");
            click(browser, "Advance");
            browser.confirm("Advance");
            browser.find("Undo").waitFor();
            awaitDiscount("20");

            click(browser, "Timeline");
            browser.clickInRow("Autumn sale", "Undo only this");
            browser.sees("prices.discount-percent 20 0");
            ManualPicturesIT.take(browser, "guide-undo");
            browser.confirm("Undo only this");
            browser.sees("Undone by bob");
            awaitDiscount("0");
            openManual(browser);
            assertThat(browser.troubles()).isEmpty();
        }
    }

    /** The content security policy must let the page load its style and its pictures. */
    private static void openManual(Browser browser) {
        browser.turnTo("");
        try (Page manual = browser.page().waitForPopup(() -> browser.click("Manual"))) {
            manual.waitForURL("**/manual/use/console.html");
            assertThat(manual.evaluate("getComputedStyle(document.body).display"))
                    .isEqualTo("grid");
            assertThat(manual.evaluate("[...document.images].every(image => image.naturalWidth > 0)"))
                    .isEqualTo(true);
        }
    }

    @Test
    @Order(3)
    void instanceThatExits_isStartedAgain() {
        List<ProcessHandle> before = listInstances();
        before.get(0).destroy();
        await().atMost(TIMEOUT).until(this::listInstances, now -> now.size() == 3 && !before.containsAll(now));
    }

    private List<ProcessHandle> listInstances() {
        return ProcessHandle.of(demo.pid())
                .orElseThrow()
                .descendants()
                .filter(each -> each.info().commandLine().orElse("").contains("OrdersApplication"))
                .toList();
    }

    private static void requestApproval(Browser browser) throws IOException {
        click(browser, "Applications", "orders", "application.yaml");
        browser.clickInRow("prices.discount-percent", "0");
        browser.awaitSelection("0");
        browser.write("20");
        browser.press("Enter");
        browser.sees("Affects 3 instances");
        browser.holds("!document.querySelector('.toasts .notice')");
        ManualPicturesIT.take(browser, "guide-edit");

        browser.page().setViewportSize(1280, 1500);
        click(browser, "Review and release");
        browser.fill("Release note", "Autumn sale");
        click(browser, "Advanced", "Staged");
        browser.holds("document.querySelectorAll('[placeholder=Size]').length === 1");
        browser.fill("minutes", "10");
        browser.sees("3 × orders");
        ManualPicturesIT.take(browser, "guide-request");
        browser.confirm("Request approval");
        browser.page().setViewportSize(1280, 900);
    }

    private static void logIn(Browser browser, String token) {
        browser.forget();
        browser.open("");
        browser.enter(token);
    }

    /** Clicks controls that the guide must name. */
    private static void click(Browser browser, String... names) throws IOException {
        for (String name : names) {
            assertThat(readGuide("console.md")).contains("**" + name + "**");
            browser.click(name);
        }
    }

    /** Runs a command that the guide must show, with a part of its output. */
    private void follow(String command, String output) throws Exception {
        assertThat(readGuide("rollouts.md")).contains(command, output);
        assertThat(run(command)).contains(output);
    }

    private void awaitDiscount(String value) {
        await().atMost(TIMEOUT)
                .until(
                        () -> run("attune get demo/orders/application.yaml"),
                        text -> text.contains("discount-percent: " + value));
    }

    private String run(String command) throws IOException, InterruptedException {
        String output = ProcessLauncher.of("bash", "-c", command + " 2>&1 || true")
                .environment(environment)
                .timeout(TIMEOUT)
                .runOrFail();
        System.out.println("$ " + command + "\n" + output);
        return output;
    }

    private static String readGuide(String name) throws IOException {
        return Files.readString(Path.of("../../docs/use", name)).replaceAll("\\\\\n +", "");
    }
}
