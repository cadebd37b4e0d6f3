package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.attune.e2e.MayBeRerun;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Visits every page with a company's data. Takes the manual's screenshots into {@code target/pictures}. */
@Needs({"node", Needs.BROWSER})
@OnlyInLongRun
@MayBeRerun
class ManualPicturesIT {
    private static final Path FOLDER = Path.of("target", "pictures");
    private static final Path MANUAL = Path.of("../../docs/pictures");
    static final boolean UPDATE = Boolean.getBoolean("manual.update");

    private static final String FILE = "envs/prod/apps/orders/files/application.yaml";
    private static final String POLICY = "envs/prod/apps/payments/policies/db-pool";
    private static final String ROLLOUT = "envs/prod/rollouts/2";
    private static final String LOADED =
            "document.querySelector('main') !== null && !document.querySelector('.waiting, .trouble, [aria-busy=true]')";

    private static final List<String> PAGES = List.of(
            "",
            "start",
            "envs/prod",
            "envs/prod/flags",
            "envs/prod/flags?tab=environments",
            "envs/prod/compare?from=staging&application=orders",
            "envs/prod/timeline",
            "envs/prod/changes",
            "envs/prod/rollouts",
            "envs/prod/policies",
            POLICY,
            POLICY + "/decisions/1",
            "envs/prod/instances",
            "envs/prod/notifications",
            "envs/prod/settings",
            "envs/prod/apps/orders",
            "envs/prod/apps/orders?tab=unused",
            FILE,
            FILE + "?view=text",
            FILE + "?tab=releases&from=1&to=2",
            "envs/prod/apps/catalog/files/limits.properties?tab=gray",
            FILE + "?tab=overlays",
            FILE + "?tab=settings",
            "envs/prod/apps/orders/timeline",
            "envs/prod/apps/orders/timeline?file=application.yaml&key=db.pool-size",
            "search?q=edge",
            "cluster",
            "admin",
            "admin?tab=tokens",
            "admin?tab=groups",
            "audit?target=prod/orders",
            "nowhere");

    @Test
    void everyPage_isAccessible_andFitsAPhone(@TempDir Path directory) throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(1, directory)) {
            var node = cluster.servers().get(0);
            node.add("--facade", "openfeature=127.0.0.1:" + Ports.freeWith(-3, -1));
            node.add("--metric-step-ms", Integer.toString(SampleCompany.METRIC_STEP_MILLIS));
            cluster.start();
            try (SampleCompany company = new SampleCompany(node.endpoint(), cluster.token());
                    Browser browser = Browser.start(directory.resolve("profile"), node.address())) {
                company.populate();
                browser.open("");
                browser.enter(company.token("sre"));
                List<String> findings = inspect(browser, PAGES, ColorScheme.LIGHT);
                startGuardedRollout(browser);
                List<String> later = List.of("envs/prod/changes/" + company.requestChange(), ROLLOUT);

                browser.prefer("zh", "system");
                browser.page().setViewportSize(390, 800);
                browser.open("");
                findings.addAll(inspect(
                        browser, Stream.concat(PAGES.stream(), later.stream()).toList(), ColorScheme.DARK));

                browser.prefer("en", "system");
                useTheme(browser, ColorScheme.LIGHT);
                browser.page().setViewportSize(1440, 900);
                takePictures(browser);
                findings.addAll(inspect(browser, later, ColorScheme.LIGHT));
                assertThat(findings).isEmpty();
            }
        }
    }

    private static void startGuardedRollout(Browser browser) throws IOException {
        browser.turnTo(FILE + "?key=http.timeout");
        browser.awaitSelection("3s");
        browser.write("1500ms");
        browser.press("Enter");
        for (String text : List.of("Affects 20 instances", "Restart needed on 20", "1500ms Not released"))
            browser.sees(text);
        // The whole dialog must be visible for the accessibility check.
        browser.page().setViewportSize(1440, 1400);
        browser.click("Review and release");
        browser.fill("Release note", "Shorter timeouts for the ledger");
        browser.click("Advanced");
        browser.click("Staged");
        browser.fill("Size", "4");
        browser.fill("minutes", "30");
        browser.page().getByPlaceholder("Size").nth(1).fill("40");
        browser.page().getByPlaceholder("Size").nth(2).fill("70");
        browser.click("Check the errors");
        browser.holds("document.querySelector('dialog [type=submit]:enabled') !== null");
        browser.picture(Path.of("target", "pages", "release-dialog.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.confirm("Release to prod");
    }

    private static void takePictures(Browser browser) {
        browser.open(ROLLOUT);
        browser.sees("Baseline");
        browser.holds("document.querySelectorAll('.chart canvas').length === 3");
        browser.sees("4 applied · 16 validated");
        // A loaded machine leaves gaps in the metrics, so only the manual's picture waits for the verdicts.
        if (UPDATE) browser.holds("document.querySelectorAll('.guards [data-tone=done]').length === 3");
        take(browser, "rollout");
        browser.turnTo(POLICY);
        browser.sees("Goal: below 50 ms");
        browser.holds("document.querySelectorAll('.chart canvas').length === 2");
        take(browser, "tuning");
        browser.turnTo("envs/prod/flags");
        browser.sees("Checkout on one page");
        take(browser, "flags");
        browser.turnTo("");
        browser.sees("team-shop");
        take(browser, "overview");
    }

    private static void useTheme(Browser browser, ColorScheme theme) {
        browser.page().emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
    }

    private static void saveBothThemes(Browser browser, String page) {
        for (ColorScheme theme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            useTheme(browser, theme);
            String name = browser.run("innerWidth").asInt() + "-" + theme + "-" + page.replaceAll("\\W+", "-");
            browser.picture(Path.of("target", "pages", name + ".jpg"));
        }
    }

    /** Checks each page in one theme. */
    private static List<String> inspect(Browser browser, List<String> pages, ColorScheme checked) throws IOException {
        List<String> findings = new ArrayList<>();
        useTheme(browser, checked);
        for (String page : pages) {
            browser.turnTo(page);
            browser.holds(LOADED);
            if (UPDATE) saveBothThemes(browser, page);
            useTheme(browser, checked);
            Stream.concat(browser.barriers().stream(), browser.troubles().stream())
                    .forEach(finding -> findings.add(page + ": " + finding));
            if (browser.run("document.documentElement.scrollWidth > innerWidth").asBoolean())
                findings.add(page + ": wider than the window");
        }
        return findings;
    }

    /** Takes a picture of the open dialog, or else of the window. */
    static void take(Browser browser, String name) {
        browser.holds(LOADED);
        browser.picture(FOLDER.resolve(name + ".png"));
        if (UPDATE) browser.picture(MANUAL.resolve(name + ".png"));
    }
}
