package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.attune.harness.junit.Needs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A password is rotated in the console. What is typed replaces the old one, and is neither shown in a dialog nor stored. */
@Needs({"node", Needs.BROWSER})
class ConsoleSecretsIT extends ConsoleFixture {
    private static final String TYPED = "Zx81kqLm";

    /** The secret has a name that is no credential's, so only its mask tells that it is one. */
    private static final List<Sample> SAMPLES = List.of(
            new Sample("a.properties", "user=app\npin=%s\nsize=1\n"),
            new Sample("a.yaml", "user: app\npin: \"%s\"\nsize: 1\n"),
            new Sample("a.json", "{\n  \"user\": \"app\",\n  \"pin\": \"%s\"\n}\n"),
            new Sample("a.env", "USER=app\nPIN=%s\nSIZE=1\n"));

    private record Sample(String file, String template) {
        String with(String value) {
            return template.formatted(value);
        }
    }

    @Test
    void clickOnAMask_selectsIt_andTypingReplacesIt() throws Exception {
        for (Sample each : SAMPLES) {
            String path = openText("clicked", each);
            findMask().click();
            browser.page().keyboard().type(TYPED);

            assertRotated(path, each);
        }
    }

    @Test
    void typingAtTheEndOfTheLine_replacesTheMask() throws Exception {
        for (Sample each : SAMPLES) {
            String path = openText("appended", each);
            browser.page()
                    .locator(".cm-line")
                    .filter(new Locator.FilterOptions().setHasText("••••••"))
                    .click();
            browser.page().keyboard().type(TYPED);

            assertRotated(path, each);
        }
    }

    @Test
    void pastingBeforeAMask_replacesIt() throws Exception {
        for (Sample each : SAMPLES) {
            String path = openText("pasted", each);
            findMask().click();
            browser.press("ArrowLeft");
            browser.page().locator(".cm-content").evaluate("""
                    (editor, text) => {
                        const clipboardData = new DataTransfer();
                        clipboardData.setData("text/plain", text);
                        editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
                    }""", TYPED);

            assertRotated(path, each);
        }
    }

    @Test
    void maskInAPlaceholder_isReplacedWithinIt() throws Exception {
        server.put("prod", "default", "a.properties", "db.password=${DB_PASSWORD:Old1kqLm7}\n");
        String path = "envs/prod/apps/default/files/a.properties";
        browser.open(path + "?view=text");
        findMask().click();
        browser.page().keyboard().type(TYPED);

        releaseUnexposed(path, "db.password=${DB_PASSWORD:" + TYPED + "}\n");
    }

    @Test
    void deletingBesideAMask_joinsNothingToIt_andANewLineKeepsIt() throws Exception {
        String path = openText("joined", SAMPLES.getFirst());
        findMask().click();
        for (String key : List.of("End", "Delete", "ArrowLeft", "Backspace", "End", "Enter")) browser.press(key);
        browser.page().keyboard().type("port=2");

        assertThat(readEditor()).isEqualTo("user=app\npin=••••••\nport=2\nsize=1\n");
        browser.release();
        awaitContent(path + "?secrets=reveal", "user=app\npin=Old1\nport=2\nsize=1\n");
    }

    @Test
    void selectedMask_staysSelectedWhenAColleagueReleases() throws Exception {
        String path = openText("moved", SAMPLES.getFirst());
        findMask().click();
        String stored = new String(download(path), StandardCharsets.UTF_8);
        server.put("prod", "moved", "a.properties", "first=1\n" + stored + "last=1\n");
        browser.page().getByText("first").waitFor();
        browser.page().keyboard().type(TYPED);

        assertRotated(path, new Sample("a.properties", "first=1\nuser=app\npin=%s\nsize=1\nlast=1\n"));
    }

    @Test
    void conflictBetweenLines_masksTheTypedPassword() throws Exception {
        String path = typeDuringRelease("lines", "size=2\ndb.password=" + TYPED + "\n", "size=3\n# end\n");
        browser.click("Resolve conflicts");

        browser.sees("Keep mine size=2 db.password=•••••• Keep theirs size=3");
        assertNotExposed();
        browser.click("Keep mine");
        browser.confirm("Merge");
        browser.release();
        awaitContent(path + "?secrets=reveal&key=db.password", TYPED);
    }

    @Test
    void conflictOfAnInvalidDraft_masksAllThatWasTyped() {
        typeDuringRelease("invalid", "size=\\uZ\ndb.password=" + TYPED + "\n", "size=3\n# end\n");
        browser.click("Resolve conflicts");

        browser.sees("Keep mine •••••• •••••• Keep theirs size=3");
        assertNotExposed();
    }

    @Test
    void conflictOfAKey_doesNotShowTheTypedPassword() {
        typeDuringRelease("keys", "db.password=" + TYPED + "\nsize=1\n", "size=1\ndb.password=${DB_PASSWORD}\n");
        browser.click("Merge");

        browser.sees("Both sides set the secret db.password");
        assertNotExposed();
    }

    @Test
    void newSecretWithoutAValue_isARowToFillIn() throws Exception {
        server.put("prod", "empty", "a.yaml", "size: 1\n");
        String path = "envs/prod/apps/empty/files/a.yaml";
        browser.open(path);
        browser.click("Add key");
        browser.fill("Key", "pin");
        browser.page().getByLabel("Type").selectOption("secret");
        browser.confirm("Add to draft");

        browser.sees("pin Secret not set");
        browser.click("Edit pin");
        browser.write(TYPED);
        browser.holds("getComputedStyle(document.activeElement).webkitTextSecurity === 'disc'");
        browser.press("Enter");
        browser.sees("pin •••••• Not released");
        assertThat(browser.text()).doesNotContain("Secret not set");
        browser.release();
        awaitContent(path + "?secrets=reveal&key=pin", TYPED);
        assertThat(download(path)).asString(StandardCharsets.UTF_8).doesNotContain(TYPED);
    }

    private String openText(String application, Sample sample) {
        server.put("prod", application, sample.file(), sample.with("{secret}Old1"));
        String path = "envs/prod/apps/" + application + "/files/" + sample.file();
        browser.open(path + "?view=text");
        return path;
    }

    private String typeDuringRelease(String application, String mine, String theirs) {
        String path = openText(application, new Sample("a.properties", "size=1\n"));
        browser.page().locator(".cm-content").click();
        browser.press("Control+a");
        browser.write(mine);
        browser.sees("A reload loses this draft");
        server.put("prod", application, "a.properties", theirs);
        browser.sees("r2 was released while you were editing");
        return path;
    }

    private Locator findMask() {
        return browser.page().locator(".cm-line .secret");
    }

    private String readEditor() {
        return String.join("\n", browser.page().locator(".cm-line").allTextContents());
    }

    private void assertRotated(String path, Sample sample) throws Exception {
        assertThat(readEditor()).isEqualTo(sample.with("{secret}" + TYPED));
        releaseUnexposed(path, sample.with(TYPED));
    }

    private void releaseUnexposed(String path, String revealed) throws Exception {
        browser.sees("A reload loses this draft");
        browser.click("Review and release");
        browser.holds("document.querySelector('dialog .difference')?.innerText.includes('••••••')");
        assertNotExposed();
        browser.confirm("Release to prod");
        awaitContent(path + "?secrets=reveal", revealed);
        assertThat(download(path)).asString(StandardCharsets.UTF_8).doesNotContain(TYPED);
    }

    /** The page's markup leaves out the editor, which is in a shadow root. */
    private void assertNotExposed() {
        assertThat(browser.page().content() + browser.run("JSON.stringify([localStorage, sessionStorage])"))
                .doesNotContain(TYPED);
    }
}
