package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.rest.RestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** An administrator removes people and groups in the console, and decides about what they leave behind. */
@Needs({"node", Needs.BROWSER})
class ConsoleAccessIT extends ConsoleFixture {
    @Test
    void resetOfTheOwnPassword_showsTheNewOneBeforeTheLogin() throws Exception {
        String old = api("POST", "users", "{\"name\": \"forgetful\", \"role\": \"admin\"}")
                .path("password")
                .asString();
        browser.forget();
        browser.open("admin?tab=users");
        logInByPassword("forgetful", old);
        browser.clickInRow("forgetful", "Reset password");
        browser.page()
                .waitForResponse(
                        response -> response.url().endsWith("/whoami") && response.status() == 401,
                        () -> browser.click("Reset password"));
        browser.sees("Password of forgetful");

        assertThat(browser.page().locator("dialog[open]").count()).isOne();
        String password =
                browser.page().locator("dialog code, dialog pre").first().innerText();
        browser.click("Close");
        logInByPassword("forgetful", password);
        api("DELETE", "users/forgetful", "");
        logIn(server.token());
    }

    private void logInByPassword(String name, String password) {
        browser.fill("User name", name);
        browser.fill("Password", password);
        browser.press("Enter");
        browser.holds("!document.querySelector('[name=password]')");
    }

    @Test
    void expiredToken_isMarked() throws Exception {
        api("POST", "tokens", "{\"name\": \"brief\", \"role\": \"reader\", \"validSeconds\": 1}");
        browser.open("admin?tab=tokens");

        browser.page().locator("tr:has-text('brief')").getByText("Expired").waitFor();
        assertThat(browser.text()).containsOnlyOnce("Expired");
    }

    @Test
    void removalOfAPerson_listsTheirTokensToKeepOrRevoke() throws Exception {
        String login = logInNewAdministrator("leaver");
        String service = createToken(login, "service");
        String laptop = createToken(login, "laptop");
        String spare = createToken(login, "spare");
        removeUser("leaver");

        browser.sees("These tokens that leaver created are still valid");
        assertThat(isValid(login)).isFalse();
        browser.holds("document.querySelector('dialog td.soft').innerText !== ''");
        browser.clickInRow("service", "Keep");
        browser.clickInRow("laptop", "Revoke");
        browser.holds("document.querySelectorAll('dialog tbody tr').length === 1");
        assertThat(isValid(spare)).isTrue();
        browser.click("Revoke all");
        browser.sees("No token that leaver created needs a decision");

        assertThat(isValid(service)).isTrue();
        assertThat(isValid(laptop)).isFalse();
        assertThat(isValid(spare)).isFalse();
    }

    @Test
    void undecidedToken_isKeptLater() throws Exception {
        String token = createToken(logInNewAdministrator("hasty"), "postponed");
        removeUser("hasty");
        browser.sees("postponed");
        browser.open("");
        browser.clickInRow("The token postponed is still valid", "Details");
        browser.clickInRow("postponed", "Keep");

        browser.holds("!document.querySelector('main').innerText.includes('Keep')");
        assertThat(api("GET", "problems", "").toString()).doesNotContain("postponed");
        assertThat(isValid(token)).isTrue();
    }

    @Test
    void group_listsItsMembers_whoLeaveItWithItsRemoval() throws Exception {
        String grants = """
                {"grants": [{"environment": "dev", "application": "*", "verbs": ["read"]}]}""";
        api("PUT", "groups/crew", grants);
        api("POST", "tokens", """
                {"name": "sailor", "role": "scoped", "groups": ["crew"]}""");
        browser.open("admin?tab=groups");
        browser.sees("Token sailor");
        browser.clickInRow("crew", "Remove");
        browser.sees("All memberships end");
        browser.confirm("Remove crew");

        api("PUT", "groups/crew", grants);
        browser.open("admin?tab=groups");
        browser.sees("No members");
        assertThat(browser.text()).doesNotContain("sailor");
    }

    @Test
    void heldSchedule_isConfirmedWithItsTimeAndStrategy() throws Exception {
        server.put("timed", "shop", "a.yaml", "v: 1\n");
        String tim = createPublisher("tim");
        JsonNode created = api(tim, "POST", "envs/timed/changes", """
                {"message": "later", "edits": [{"application": "shop", "file": "a.yaml", "base": 1, "text": "v: 2"}]}""");
        String change = "envs/timed/changes/" + created.path("id").asString();
        api(tim, "POST", change + "/submit", "");
        api(tim, "POST", change + "/schedule/rollout?at=2100-01-01T10:00:07Z", "{\"strategy\": \"atomic\"}");
        api("DELETE", "users/tim/access", "");
        browser.open("");
        browser.sees("Use “Confirm schedule” in “Change requests”");
        browser.clickInRow("tim may no longer release", "Details");
        browser.click("Confirm schedule");

        browser.holds("!document.querySelector('main').innerText.includes('Confirm schedule')");
        assertThat(api("GET", "problems", "").toString()).doesNotContain("schedule-held");
        JsonNode confirmed = api("GET", change, "");
        assertThat(confirmed.path("due").asString()).isEqualTo("2100-01-01T10:00:07Z");
        assertThat(confirmed.at("/scheduledRollout/strategy").asString()).isEqualTo("atomic");
    }

    @Test
    void nameOfADeletedApplication_isReusedOnlyOnPurpose() throws Exception {
        String file = "envs/twice/apps/reports/files/a.yaml";
        server.put("twice", "other", "a.yaml", "v: 1\n");
        server.put("twice", "reports", "a.yaml", "v: 1\n");
        rest().call("DELETE", "/api/v1/" + file, "");
        rest().call("DELETE", "/api/v1/envs/twice/apps/reports", "");
        browser.open("envs/twice/apps/reports/files/b.yaml");
        browser.page().locator(".cm-content").click();
        browser.write("v: 2\n");
        browser.sees("Valid syntax");
        browser.click("Review and release");
        browser.click("Release to twice");

        browser.sees("twice/reports was deleted, and this would bring it back with its releases, secrets and grants");
        assertThat(browser.text()).doesNotContain("--accept-warning");
        browser.confirm("Yes, go on");
        awaitContent("envs/twice/apps/reports/files/b.yaml", "v: 2\n");
    }

    private String logInNewAdministrator(String name) throws Exception {
        String password = api("POST", "users", "{\"name\": \"" + name + "\", \"role\": \"admin\"}")
                .path("password")
                .asString();
        return api("POST", "login/password", "{\"name\": \"" + name + "\", \"password\": \"" + password + "\"}")
                .path("token")
                .asString();
    }

    private String createToken(String creator, String name) throws Exception {
        return api(creator, "POST", "tokens", "{\"name\": \"" + name + "\", \"role\": \"reader\"}")
                .path("token")
                .asString();
    }

    private void removeUser(String name) {
        browser.open("admin?tab=users");
        browser.clickInRow(name, "Remove");
        browser.click("Remove " + name);
    }

    private boolean isValid(String token) throws Exception {
        return RestClient.of(server.endpoint())
                        .withToken(token)
                        .send("GET", "/api/v1/whoami", "")
                        .statusCode()
                == 200;
    }
}
