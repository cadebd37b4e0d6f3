package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.e2e.cluster.InProcessCli;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Environments and applications, and the ways to find names: search, completion and contexts. */
final class CatalogTest extends SharedNodeFixture {
    @Test
    void strictSettings_refuseUnknownNames() throws Exception {
        put("older/a/a.yaml", "a: 1\n");
        ok("environment create shop --strict --owner ada");
        exits(4, "environment create shop");
        ok("application create shop/orders --description Checkout");
        assertThat(ok("list shop")).contains("orders");
        assertThat(ok("app describe shop/orders --owner ben")).contains("Checkout", "ben");
        ok("environment strict true");
        try {
            assertThat(exits(1, "put shpo/orders/a.txt --text a")).contains("attune environment create shpo");
            assertThat(exits(1, "put shop/odrers/a.txt --text a")).contains("attune application create shop/odrers");
            write("typo/odrers/default/a.txt", "a");
            exits(2, "apply shop typo --dry-run");
            put("shop/orders/a.txt", "a");
            put("older/b/a.txt", "a");
        } finally {
            ok("environment strict false");
        }
    }

    @Test
    void deletion_hidesTheNameAndCanBeUndone() {
        put("doomed/orders/a.yaml", "a: 1\n");
        put("doomed/billing/a.yaml", "a: 1\n");

        assertThat(exits(1, "environment delete doomed")).contains("--with-files");
        ok("environment delete doomed --with-files");
        assertThat(ok("list")).doesNotContain("doomed");
        assertThat(exits(3, "list doomed")).contains("warning");
        exits(3, "environment describe doomed");

        ok("rollback doomed/orders/a.yaml 1");
        assertThat(ok("list")).contains("doomed");
        assertThat(ok("list doomed")).contains("orders").doesNotContain("billing");
        ok("environment delete doomed --with-files");
        exits(3, "environment delete doomed");
    }

    @Test
    void rename_movesFilesSettingsAndSecrets() throws Exception {
        put("first/cart/east/db.properties", "password={secret}hunter\n");
        put("first/infra/db.yaml", "host: db\n");
        ok("file settings first/infra/db.yaml --public true");
        put("first/cart/a.yaml", "attune.import: infra/db.yaml\n");

        assertThat(exits(1, "application rename first/infra base")).contains("is imported by");
        exits(4, "application rename first/cart infra");
        ok("application rename first/cart basket");
        assertThat(ok("list first")).contains("basket", "infra").doesNotContain("cart", "base");

        ok("environment settings first --approvals 1");
        exits(10, "environment rename first second");
        ok(
                node.as("reviewer", "publisher"),
                "change approve first " + changes("first", "REVIEW").get(0));
        ok("environment rename first second");

        assertThat(ok("list")).doesNotContain("first");
        assertThat(ok("application effective second/basket --overlay east --reveal"))
                .contains("hunter", "host");
        assertThat(exits(1, "put second/basket/b.txt --text b")).contains("approved");
    }

    @Test
    void renamedApplication_takesItsRulesAlong() throws Exception {
        put("moved/pay/a.yaml", "size: 1\n");
        put(
                "moved/pay/a.policy",
                "kind: RolloutPolicy\nmetadata: {name: pay, app: pay}\nspec: {match: {keys: [size]}, stages: [1, 100%], guards: [default]}");
        ok("tune pin moved/pay size");
        ok("tune kill-switch set moved/pay");
        ok("tune kill-switch set moved/billing --for 1h -m shorter");
        // No event of this type occurs, so nothing is sent.
        write("hook.txt", node.cli().endpoints());
        ok("notify allow " + node.cli().endpoints());
        ok("notify set moved/chat --type webhook --url-file hook.txt --events problem --apps pay");
        ok("group put payers --grant moved/pay/*:edit");
        ok("environment settings moved --app-approvals pay=1");

        exits(10, "application rename moved/pay billing");
        ok(
                node.as("approver", "publisher"),
                "change approve moved " + changes("moved", "REVIEW").get(0));
        await().until(() -> changes("moved", "RELEASING").isEmpty());

        assertThat(ok("application rename moved/pay billing")).contains("match nothing: grant to group payers.");
        assertThat(ok("application rules moved/billing"))
                .contains("approvals 1", "pin size", "channel chat", "kill-switch", "rollout-policy pay (size)")
                .doesNotContain("nothing");
        assertThat(ok("tune kill-switch show")).doesNotContain("shorter");
        assertThat(exits(1, "put moved/billing/b.txt --text b")).contains("approved");
        assertThat(ok(node.as("auditor", "reader"), "environment rules moved"))
                .contains("approvals 1")
                .doesNotContain("payers");
    }

    @Test
    void renamedEnvironment_keepsTheStricterRules() {
        put("lax/a/a.yaml", "a: 1\n");
        ok("tune kill-switch set lax");
        ok("environment settings lax --app-approvals b=1 --keep-days 3");
        ok(
                "environment settings stern --app-approvals b=2 --freeze 2100-01-01..2100-02-01 --accept-warning unknown-environment");

        ok("environment rename lax stern");

        assertThat(ok("environment rules stern")).contains("approvals 2", "freeze", "kill-switch");
        assertThat(ok("environment delete stern --with-files")).contains("match nothing", "kill-switch");
    }

    @Test
    void settingsOfTheBakeTime_surviveOtherSettings_andARename() {
        put("baked/a/a.yaml", "a: 1\n");
        assertThat(exits(2, "environment settings baked --bake-time 1m")).contains("3m to 1h");
        ok("environment settings baked --bake-time 10m --bake-undo");
        ok("environment settings baked --keep-days 3");

        ok("environment rename baked oven");

        assertThat(ok("environment settings oven -o json")).contains("\"bakeSeconds\" : 600", "\"bakeUndo\" : true");
        assertThat(ok("environment settings oven --bake-time off -o json"))
                .contains("\"bakeSeconds\" : 0")
                .doesNotContain("bakeUndo");
        assertThat(ok("environment settings oven --bake-time 5m -o json")).doesNotContain("bake");
    }

    @Test
    void exportAppliedToAnApplication_restoresOnlyThatApplication() {
        put("saved/cart/east/a.yaml", "a: before\n");
        put("saved/pay/a.yaml", "a: before\n");
        ok("environment export saved saved.zip");
        put("saved/cart/east/a.yaml", "a: after\n");
        put("saved/pay/a.yaml", "a: after\n");

        ok("apply saved/cart saved.zip");

        assertThat(ok("get saved/cart/east/a.yaml")).contains("before");
        assertThat(ok("get saved/pay/a.yaml")).contains("after");
        assertThat(exits(2, "apply saved/basket saved.zip")).contains("--rename");
        ok("apply saved/basket saved.zip --rename cart=basket");
        assertThat(ok("get saved/basket/east/a.yaml")).contains("before");
    }

    @Test
    void search_findsLinesButNoSecrets() {
        put("found/web/nginx.conf", "listen 80;\nproxy_pass http://Legacy;\nkey {secret}legacy-key\n");
        put("found/web/a.yaml", "# legacy note\nlegacy:\n  host: legacy-db\n");

        assertThat(ok("file search legacy --in found").lines().skip(1).map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "found/web/a.yaml legacy.host legacy-db",
                        "found/web/a.yaml (line 1) # legacy note",
                        "found/web/nginx.conf (line 2) proxy_pass http://Legacy;");
        assertThat(ok("file search sealed --in found")).doesNotContain("nginx");
    }

    @Test
    void search_findsTheKeysOfProfiles_andIgnoresSurroundingSpaces() {
        put("profiled/web/a.yaml", """
                db:
                  host: base
                ---
                spring.config.activate.on-profile: eu
                db:
                  host: paris
                """);

        for (String text : new String[] {"db.host", "db.host ", " DB.host"})
            assertThat(search(text, "profiled")).containsExactly("db.host base", "eu:db.host paris");
        assertThat(search("eu:db.host", "profiled")).containsExactly("eu:db.host paris");
        assertThat(search("paris", "profiled")).containsExactly("eu:db.host paris");
    }

    @Test
    void search_listsEachKeyOnce_andTheLinesThatNoKeyShows() {
        put("once/web/a.properties", "pay.a=old\r\npay.a=caf\\u00e9\r\npay.b=one \\\r\n  pay\r\n#pay\r\nsize=8\r\n");
        put("once/web/b.yaml", """
                pay:
                  a: 'it''s' # note
                  b: >
                    pay now,
                    or pay later
                size: 9 # pay
                payer: {}
                """);
        put("once/web/c.json", "{\n\"pay\": {\n\"a\": \"\\u0041\"\n}\n}");
        put("once/web/d.toml", "[pay.card]\na = 1 # note\n");
        put("once/web/e.xml", "<app>\n<pay>\n<a>1</a>\n</pay>\n</app>");

        assertThat(search("pay", "once"))
                .map(row -> row.replaceAll("(pay\\.b pay now).*", "$1"))
                .containsExactly(
                        "pay.a café",
                        "pay.b one pay",
                        "(line 1) pay.a=old",
                        "(line 5) #pay",
                        "pay.a it's",
                        "pay.b pay now",
                        "(line 6) size: 9 # pay",
                        "(line 7) payer: {}",
                        "pay.a A",
                        "pay.card.a 1",
                        "pay.a 1");
        assertThat(search("size=8", "once")).containsExactly("(line 6) size=8");
        assertThat(search("pay.card.a: 1", "once")).containsExactly("pay.card.a 1");
    }

    /** Returns the rows without their files. */
    private List<String> search(String text, String environment) {
        return node.ok("", "file", "search", text, "--in", environment)
                .lines()
                .skip(1)
                .map(line -> line.replaceFirst("\\S+ +", "").replaceAll(" +", " "))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "get ta, tab/",
        "list ta, tab",
        "get --overlay x tab/, tab/orders/",
        "application effective tab/o, tab/orders",
        "set tab/orders/a, tab/orders/app.yaml",
        "rollout list ta, tab",
        "app ren, rename",
        "apply --pru, --prune",
        "apply tab ta, ''"
    })
    void completion_offersWhatTheParameterTakes(String typed, String expected) {
        put("tab/orders/app.yaml", "a: 1\n");

        assertThat(node.ok("", "completion", "--line=attune --timeout 120 " + typed)
                        .strip())
                .isEqualTo(expected);
    }

    @Test
    void context_suppliesTheAddressAndOnlyItsOwnToken() throws Exception {
        InProcessCli bare = new InProcessCli(directory, "", "");
        String endpoints = " --endpoints " + node.cli().endpoints();
        node.as("viewer", "reader");
        put("seen/a/a.txt", "a");
        ok(bare, "context set eu --token-file viewer.token" + endpoints);
        ok(bare, "context set us" + endpoints);
        ok(bare, "context use eu");

        assertThat(ok(bare, "context current")).isEqualTo("eu\n");
        assertThat(ok(bare, "list")).contains("seen");
        assertThat(ok("context current")).as("with ATTUNE_ENDPOINTS").isEmpty();
        exits(6, "put seen/a/a.txt --text b --context eu");
        assertThat(exits(6, "list --context us")).contains("needs a token");
        assertThat(exits(2, "list --context ue")).contains("no context ue");
        exits(2, "context delete eu");
        ok("context unset");
        ok("context delete eu");
        assertThat(ok("context list")).contains("us").doesNotContain("eu");
    }
}
