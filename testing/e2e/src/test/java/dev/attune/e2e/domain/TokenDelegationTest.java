package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A team issues the tokens of its own applications, and nothing else. */
final class TokenDelegationTest extends SharedNodeFixture {
    private InProcessCli issue(InProcessCli issuer, String arguments) {
        return new InProcessCli(
                directory,
                issuer.endpoints(),
                ok(issuer, "token create " + arguments).strip());
    }

    private static String refused(InProcessCli cli, String line) {
        return cli.refused("", line.split(" ", -1));
    }

    private String findId(String name) {
        return ok("token list")
                .lines()
                .filter(each -> each.split(" +", -1)[1].equals(name))
                .findFirst()
                .orElseThrow()
                .substring(0, 16);
    }

    @Test
    void lead_rotatesAToken_thatAlsoReadsASharedSecret() {
        put("rot/shared/db.properties", "password={secret}hunter2\n");
        ok("file settings rot/shared/db.properties --public true");
        put("rot/shop/a.properties", "attune.import=shared/db.properties\n");
        ok("group put shop --grant rot/shop*/*:admin,issue-token --grant rot/shared/*:read-secret,issue-token");
        InProcessCli lead = issue(node.cli(), "lena --group shop --grant rot/shared/*:read");
        String grants = " --days 90 --grant rot/shop/*:read,report --grant rot/shared/*:read-secret";
        InProcessCli old = issue(node.cli(), "shop/old" + grants);
        InProcessCli next = issue(lead, "shop/next" + grants);

        assertThat(ok(lead, "token list")).containsPattern("shop/next .*not since .* lena +rot/shop/\\*:read,report");
        assertThat(ok(next, "application effective rot/shop --reveal")).contains("hunter2");
        assertThat(ok(lead, "token list")).doesNotContainPattern("shop/next .*not since");
        ok(lead, "token revoke " + findId("shop/old"));
        assertThat(refused(old, "get rot/shop/a.properties")).contains("revoked");
        assertThat(refused(next, "token create shop/child" + grants)).contains("issue-token");
        assertThat(refused(lead, "token create shared/x" + grants)).contains("needed: rot/shared/*:read,issue-token)");
        ok("token create shared/own --days 9 --grant rot/shared/*:read");
        assertThat(refused(lead, "token revoke " + findId("shared/own"))).contains("No token has this id");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pay/x --days 9 --grant lim/pay/*:edit                           | only grants
            pay/x --days 9 --grant lim/pay/*:admin                          | only grants
            pay/x --days 9 --grant lim/pay/*:read,issue-token               | only grants
            pay/x --days 9 --role admin                                     | only grants
            pay/x --days 9 --role reader                                    | only grants
            pay/x --days 9 --grant lim/pay/*:read --group shop              | only grants
            pay/x --days 9 --grant lim/pay/*:read --key-grant a/:read       | only grants
            pay/x --days 9 --grant lim/pay/*:read --apollo-key pay          | a role with admin
            pay/x --days 9 --grant lim/other/*:observe --grant lim/pay/*:read | needed: lim/other/*:issue-token
            pay/x --days 9 --grant */pay/*:read                             | may not issue
            pay/x --days 9 --grant lim*/pay/*:read                          | may not issue
            pay/x --days 9 --grant lim/pay/*:read --grant lim/*/*:read      | without a pattern
            pay/x --days 9 --grant lim/pay/*:read --grant lim/other/*:read  | needed: lim/other/*:issue-token
            cart/x --days 9 --grant lim/cart/e.yaml:read,read-secret        | needed: lim/cart/e.yaml:read-secret
            cart/x --days 9 --grant lim/cart/*:read                         | may not issue
            cart/x --days 9 --grant lim/cart/east/*:read                    | may not issue
            pay/x --grant lim/pay/*:read                                    | must expire
            pay/x --days 367 --grant lim/pay/*:read                         | must expire
            pay --days 9 --grant lim/pay/*:read                             | as in pay/main
            pay-ann --days 9 --grant lim/pay/*:read                         | as in pay/main
            payroll/x --days 9 --grant lim/pay/*:read                       | as in pay/main
            pay/ann@example.org --days 9 --grant lim/pay/*:read             | as in pay/main
            """)
    void tokenBeyondTheLimits_isRefused(String arguments, String reason) {
        InProcessCli lead = issue(
                node.cli(),
                "lim --grant lim/pay*/*:admin,issue-token --grant lim/other/*:admin --grant lim/cart/e*:read,issue-token");
        assertThat(refused(lead, "token create " + arguments)).contains(reason);
    }

    @Test
    void issuerOfRead_issuesObserve_andItsRevocationNamesThatToken() {
        InProcessCli lead = issue(node.cli(), "obi --grant obs/pay/*:admin,issue-token --grant obs/web/*:issue-token");

        issue(lead, "pay/laptop --days 9 --grant obs/pay/*:observe");

        assertThat(refused(lead, "token create pay/x --days 9 --grant obs/pay/*:observe --grant obs/web/*:observe"))
                .contains("needed: obs/web/*:observe");
        assertThat(ok("token revoke " + findId("obi")))
                .contains("obi issued the token pay/laptop", findId("pay/laptop"));
        assertThat(refused(node.cli(), "token create ci/deploy --role publisher"))
                .contains("A slash in its name");
    }

    @Test
    void existingPermissions_doNotIncludeTheVerb() {
        for (String access : List.of("--role publisher", "--grant */*/*:admin,emergency,observe")) {
            InProcessCli other = issue(node.cli(), "other " + access);
            for (String line : List.of("list", "revoke 0123456789abcdef", "create a/x --days 1 --grant e/a/*:read"))
                assertThat(refused(other, "token " + line)).contains("a grant of issue-token");
        }
    }

    @Test
    void team_managesOnlyDelegatedTokensWhollyInItsScope() {
        InProcessCli lead = issue(node.cli(), "sue --grant see*/web/*:observe,issue-token");
        issue(lead, "web/own --days 366 --grant see-*/web/east/*:observe");
        ok("token create web-plain --days 9 --grant see/web/*:read");
        ok("token create web/wide --days 9 --grant see/web/*:read --grant see/db/*:read");
        ok("token create web/everywhere --days 9 --grant */web/*:read");

        assertThat(ok(lead, "token list")).hasLineCount(2).contains("web/own");
        for (String name : List.of("web-plain", "web/wide", "web/everywhere", "sue", "bootstrap"))
            assertThat(refused(lead, "token revoke " + findId(name))).contains("No token has this id");
        String update = "token update " + findId("web/own");
        for (String line : List.of(update + " --role admin", "user revoke web-plain", "file access see/web/a.yaml"))
            assertThat(refused(lead, line)).contains("a role with admin");
        assertThat(refused(node.cli(), update + " --grant see/web/*:approve")).contains("only grants");
        assertThat(refused(node.cli(), "user create web/own --role reader")).contains("name: not allowed");
    }

    @Test
    void renamedApplication_needsANewToken() {
        put("ren/app-old/a.yaml", "a: 1\n");
        InProcessCli lead = issue(node.cli(), "rene --grant ren/app-*/*:admin,issue-token");
        InProcessCli old = issue(lead, "app-old/x --days 9 --grant ren/app-old/*:read");
        ok(lead, "application rename ren/app-old app-new");

        assertThat(refused(old, "get ren/app-new/a.yaml")).contains("does not exist");
        ok(issue(lead, "app-new/x --days 9 --grant ren/app-new/*:read"), "get ren/app-new/a.yaml");
        ok(lead, "token revoke " + findId("app-old/x"));
    }

    @Test
    void leaver_leavesWorkingTokensAndUsers_whichAreNamed() {
        put("bye/lee/a.yaml", "a: 1\n");
        InProcessCli app = issue(
                issue(node.cli(), "lee --grant bye/lee/*:read,issue-token"), "lee/x --days 9 --grant bye/lee/*:read");
        ok(issue(node.cli(), "lee --role admin"), "user create spare --role admin");

        assertThat(exits(1, "user revoke lee")).contains("lee/x", "created the user spare");
        ok(app, "get bye/lee/a.yaml");
        ok(issue(node.cli(), "successor --grant bye/lee/*:read,issue-token"), "token revoke " + findId("lee/x"));
    }
}
