package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.access.AccessReview;
import dev.attune.cli.output.CliJson;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.rest.RestClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The access review agrees with real requests, and the audit log says what was granted and read. */
final class AccessReviewTest extends SharedNodeFixture {
    private static final List<String> APPLICATIONS = List.of("shared", "orders", "cart", "mail", "web", "other");

    private void populate(String env) {
        put(env + "/shared/db.properties", "host=db-host\npassword={secret}hunter2\n");
        ok("file settings " + env + "/shared/db.properties --public true");
        put(env + "/shared/a.properties", "attune.import=db.properties\nown=1\n");
        ok("file settings " + env + "/shared/a.properties --public true");
        put(env + "/orders/a.properties", "attune.import=shared/a.properties\n");
        put(env + "/orders/b.properties", "unrelated=1\n");
        put(env + "/cart/a.properties", "url=${shared/db.properties#host}:${shared/db.properties#password}\n");
        put(env + "/cart/b.properties", "copy=${url}\n");
        put(env + "/mail/a.properties", "server=${shared/db.properties#host}\n");
        node.ok("attune.import=shared/db.properties\n", "put", env + "/web/a.properties", "--overlay", "east");
        put(env + "/other/a.properties", "x=${shared/a.properties#own}\ny=${host:none}\n");
    }

    @Test
    void randomPrincipals_canDoExactlyWhatTheReviewSays() throws Exception {
        populate("prod");
        long seed = Long.getLong("attune.seed", 1);
        Random random = new Random(seed);
        for (int i = 0; i < 4; i++) ok("group put g" + i + createGrant(random));
        Map<String, String> tokens = new TreeMap<>();
        for (String role : List.of("reader", "publisher", "admin", "monitor"))
            tokens.put(role, ok("token create " + role + " --role " + role));
        tokens.put("narrow", ok("token create narrow --grant prod/orders/*:read --grant prod/shared/db.*:read-secret"));
        for (int i = 0; i < Integer.getInteger("attune.tries", 60); i++) {
            String more = pick(
                    random,
                    "",
                    " --group g" + i % 4,
                    createGrant(random),
                    " --grant prod/shared/" + pick(random, "*", "z") + ":read-secret");
            tokens.put("t" + i, ok(node.cli(), "token create t" + i + createGrant(random) + more));
        }
        AccessReview review = CliJson.read(
                CliJson.parse(
                        ok("file access prod/shared/db.properties -o json").getBytes(StandardCharsets.UTF_8)),
                AccessReview.class);

        Set<Set<String>> outcomes = new HashSet<>();
        for (var token : tokens.entrySet()) {
            Set<String> expected = review.holders().stream()
                    .filter(each -> each.name().equals(token.getKey()))
                    .findFirst()
                    .map(AccessReviewTest::predict)
                    .orElse(Set.of());
            assertThat(tryRequests(token.getValue().strip()))
                    .as("%s with seed %d", token.getKey(), seed)
                    .isEqualTo(expected);
            outcomes.add(expected);
        }
        assertThat(outcomes).contains(Set.of(), Set.of("values"), Set.of("values", "secret"), Set.of("file", "values"));
        assertThat(review.holders()).noneMatch(each -> each.sources().isEmpty());
    }

    private static String createGrant(Random random) {
        return " --grant " + pick(random, "prod", "prod", "p*", "*", "test") + "/"
                + pick(random, "shared", "orders", "cart", "mail", "web", "other", "o*", "*") + "/"
                + pick(random, "*", "*", "a.*", "b.*", "db.*", "east/*", "default/*") + ":"
                + pick(random, "read", "read,read-secret", "edit,release", "admin", "observe", "report", "issue-token");
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static Set<String> predict(AccessReview.Holder holder) {
        Set<String> can = new HashSet<>();
        if (holder.verbs().contains("read")) can.addAll(List.of("file", "values"));
        if (holder.indirectVerbs().contains("read")) can.add("values");
        if (holder.verbs().containsAll(List.of("read", "read-secret"))
                || holder.indirectVerbs().contains("read-secret")) can.add("secret");
        if (holder.verbs().containsAll(List.of("edit", "release"))) can.add("write");
        return can;
    }

    private Set<String> tryRequests(String token) throws Exception {
        RestClient api = RestClient.of(node.cli().endpoints()).withToken(token);
        Set<String> can = new HashSet<>();
        String file = "/api/v1/envs/prod/apps/shared/files/db.properties";
        if (api.get(file).statusCode() == 200) can.add("file");
        if (api.send("PUT", file, "host=db-host\npassword={secret}hunter2\n").statusCode() < 300) can.add("write");
        for (String application : APPLICATIONS) {
            String seen = api.get("/api/v1/envs/prod/apps/" + application + "/effective?cluster=east")
                    .body();
            if (seen.contains("db-host")) can.add("values");
            if (seen.contains("hunter2")) can.add("secret");
        }
        return can;
    }

    @Test
    void importedSecret_isAuditedUnderItsOwnAddressToo() {
        populate("log");
        String audit = "audit list --target log/shared/default/db.properties";
        ok("application effective log/mail --reveal");
        assertThat(ok(audit)).doesNotContain("secret.read");
        ok("application effective log/cart --reveal");
        assertThat(ok(audit)).contains("password (through log/cart/default/a.properties)");
        assertThat(ok("audit list --target log/cart")).contains("secret.read");

        ok("audit settings --secret-reads on");
        String token =
                ok("token create audited --grant log/*/*:read,read-secret").strip();
        ok(new InProcessCli(directory, node.cli().endpoints(), token), "application variables log/orders --reveal");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> ok(audit).contains("password (through log/orders/default/a.properties)"));
        ok("audit settings --secret-reads off");

        put("log/shared/db.properties", "host=db-host\npassword={secret}rotated\n");
        ok("application effective log/cart --reveal");
        assertThat(ok("audit list --target log/shared")).containsPattern("log/shared +url \\(through");
    }

    @Test
    void changedPermissions_areAuditedBeforeAndAfter() {
        ok("group put crew --grant e/a/*:read --key-grant jobs/:write");
        ok("group put crew --grant e/a/*:edit");
        ok("user create kim --role publisher --group crew");
        assertThat(ok("user update kim --role publisher")).doesNotContain("warning");
        ok("token create kim --grant e/b/*:admin");
        String warning = ok("user update kim --role reader");
        assertThat(warning).contains("The token kim keeps its own permissions");
        assertThat(ok("audit list --target kim")).contains("scoped e/b/*:admin");
        ok(warning.replaceAll("(?s).*attune (token update \\w+).*", "$1 --role reader"));
        ok("user delete kim");
        ok("group remove crew");

        assertThat(ok("audit list"))
                .contains(
                        "e/a/*:edit (before: e/a/*:read keys:jobs/:write)",
                        "publisher (before: publisher group:crew)",
                        "reader (before: scoped e/b/*:admin)",
                        "none (before: reader)",
                        "none (before: e/a/*:edit)");
    }

    @Test
    void doctor_namesOnlyTheFirstOfManyExpiringTokens() {
        for (int i = 0; i < 8; i++) ok("token create soon" + i + " --role monitor --days 20");
        assertThat(node.cli().run("", "cluster", "doctor").text()).contains("More tokens expire soon: 3.");
        assertThat(node.cli().run("", "cluster", "doctor", "-o", "json").text().split("The token soon", -1))
                .hasSize(9);
    }
}
