package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jgit.api.Git;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Secrets stay in their environment, approvals cover what happens, and pipelines leave emergency releases alone. */
final class ProductionControlsTest extends SharedNodeFixture {
    @Test
    void promotion_copiesKeysWithoutValues_unlessTheyAreNamed() throws Exception {
        put("p1/shop/a.yaml", "size: 1\npassword: '{secret}hunter2'\nurl: 'db://u:{secret}hunter3'\n");
        put("p1/shop/.env", "A=1\nTOKEN={secret}hunter4\n");
        put("p1/shop/tls.key", "{secret}hunter5");

        assertThat(ok(node.as("promoter", "publisher"), "promote p1/shop d1 --accept-warning secret-empty"))
                .contains("until you set them: password, url", "until you set them: TOKEN");
        for (String file : List.of("a.yaml", ".env"))
            assertThat(ok("get d1/shop/" + file + " --reveal")).doesNotContain("hunter");
        assertThat(exits(3, "get d1/shop/tls.key --reveal")).contains("Withheld");
        assertThat(ok("promote p1/shop d1")).contains("nothing to promote");
        assertThat(ok("promote p1/shop/tls.key d1")).contains("--copy-secrets", "nothing to promote");
        assertThat(ok("audit list --target p1/shop")).doesNotContain("secret.read");

        ok("promote p1/shop/a.yaml d1 --key password");
        ok("promote p1/shop/tls.key d1 --copy-secrets");
        assertThat(ok("get d1/shop/a.yaml --reveal")).contains("hunter2").doesNotContain("hunter3");
        assertThat(ok("get d1/shop/tls.key --reveal")).isEqualTo("hunter5");
        assertThat(ok("audit list --target p1/shop")).contains("secret.read", "password (copied to d1)");
    }

    @Test
    void secretOfTheSource_doesNotEmptyAValueOfTheTarget() {
        put("p2/shop/a.properties", "password={secret}hunter2\n");
        putPlaintext("d2/shop/a.properties", "password=test\n");

        assertThat(ok("promote p2/shop d2")).contains("skipped password");
        assertThat(ok("get d2/shop/a.properties")).isEqualTo("password=test\n");
    }

    @Test
    void export_bringsItsSecretsOnlyOnRequest_andKeepsThoseOfTheTarget() {
        put("p3/shop/a.properties", "password={secret}hunter2\ntoken={secret}hunter3\n");
        put("d3/shop/a.properties", "password={secret}own\n");
        ok("environment export p3 p3.zip");

        assertThat(node.cli().run("", "apply", "d3", "p3.zip").text()).contains("until you set them: token");
        assertThat(ok("get d3/shop/a.properties --reveal")).isEqualTo("password=own\n");
        ok("apply d3 p3.zip --check");

        ok("apply d3 p3.zip --copy-secrets");
        assertThat(ok("get d3/shop/a.properties --reveal")).contains("hunter2", "hunter3");
        assertThat(ok("audit list --target p3/shop")).contains("password, token (copied to d3)");
    }

    @Test
    void commands_maskSecretsForAnAdministrator_andRevealIsAudited() {
        put("p4/shop/a.properties", "password={secret}hunter2\nurl=db://${password}\n");

        for (String line : List.of(
                "application effective p4/shop",
                "application effective p4/shop -o json",
                "get p4/shop/a.properties -o json"))
            assertThat(ok(line)).contains("password").doesNotContain("hunter2");
        assertThat(ok("audit list --target p4/shop")).doesNotContain("secret.read");
        assertThat(ok("application effective p4/shop --reveal")).contains("hunter2");
        assertThat(ok("audit list --target p4/shop")).contains("secret.read");
    }

    @Test
    void watch_masksSecrets() {
        put("p5/shop/a.properties", "password={secret}hunter\n");
        CompletableFuture<String> watched =
                CompletableFuture.supplyAsync(() -> ok("application watch p5/shop --count 1"));
        AtomicInteger round = new AtomicInteger();
        Centre.until("the watch has seen a change", () -> {
            ok("set p5/shop/a.properties password hunter" + round.incrementAndGet());
            return watched.isDone();
        });

        assertThat(watched.join()).contains("password: ••••••").doesNotContain("hunter");
    }

    @Test
    void overlay_keepsTheSecretMarksOfTheDefaultFile() {
        put("p6/shop/a.properties", "size=1\npassword={secret}hunter2\n");
        put("p6/shop/east/a.properties", "size=2\npassword=eastern\n");
        putHidingKeys("p6/shop/west/a.properties", "size=3\n");
        ok("set p6/shop/west/a.properties password western");

        for (String overlay : List.of("east", "west")) {
            assertThat(ok("get p6/shop/" + overlay + "/a.properties")).contains("password={sealed:");
            assertThat(ok("get p6/shop/" + overlay + "/a.properties password --reveal"))
                    .isEqualTo(overlay + "ern\n");
        }
    }

    @Test
    void namedSecret_worksInADotenvFile() throws Exception {
        write("dotenv/.env", "API_TOKEN={secret}\nMODE=fast\nLAST={secret}\n");
        assertThat(ok("apply p7/shop dotenv")).contains("the secret API_TOKEN is withheld");
        put("p7/shop/.env", "API_TOKEN={secret}one\nMODE=fast\nLAST={secret}two\n");

        ok("apply p7/shop dotenv --check");
    }

    @Test
    void rotatedSecret_namesTheFilesThatStillReferToIt() {
        put("p8/infra/db.properties", "password={secret}one\n");
        ok("file settings p8/infra/db.properties --public true");
        put("p8/shop/a.properties", "password=${infra/db.properties#password}\n");

        assertThat(ok("set p8/infra/db.properties password two"))
                .contains("release them again: p8/shop/default/a.properties");
    }

    @Test
    void approval_coversTheDefaultStrategy_andOnlyNamedApplicationsNeedIt() throws Exception {
        put("p9/pay/a.properties", "size=1\n");
        ok("environment settings p9 --app-approvals pay=1");
        put("p9/docs/a.properties", "size=1\n");
        assertThat(exits(1, "set p9/pay/a.properties size 2"))
                .contains("attune set p9/pay/a.properties size VALUE --submit");
        node.ok("2", "set", "p9/pay/a.properties", "size", "-f", "-", "--submit");
        String id = changes("p9", "REVIEW").get(0);
        ok(node.as("reviewer9", "publisher"), "change approve p9 " + id);

        assertThat(exits(1, "change release p9 " + id + " --strategy immediate"))
                .contains("approved with another rollout");
        ok("change release p9 " + id);
        assertThat(ok("get p9/pay/a.properties")).isEqualTo("size=2\n");
    }

    @Test
    void strategyOfApply_isPartOfItsRequest() throws Exception {
        ok("environment create p10");
        ok("environment settings p10 --approvals 1");
        write("strategy/a.properties", "size=1\n");
        ok("apply p10/shop strategy --strategy atomic");
        String id = changes("p10", "REVIEW").get(0);
        assertThat(ok("change show p10 " + id)).contains("requested rollout", "atomic");
        ok(node.as("reviewer10", "publisher"), "change approve p10 " + id);

        assertThat(ok("change release p10 " + id + " --strategy atomic --wait")).contains("released");
        assertThat(ok("rollout list p10")).contains("atomic");
        assertThat(changes("p10", "RELEASED")).containsExactly(id);
    }

    @Test
    void promotion_withdrawsAnObsoleteRequest_andReleasesAnApprovedOne() throws Exception {
        InProcessCli reviewer = node.as("reviewer11", "publisher");
        for (String environment : List.of("s11", "p11")) put(environment + "/shop/a.properties", "size=1\n");
        ok("environment settings p11 --approvals 1");
        ok("token create editor11 --grant s11/*/*:read --grant p11/*/*:edit --to editor11.token");
        String submit = "promote s11/shop p11 --token-file " + directory.resolve("editor11.token");
        ok("set s11/shop/a.properties size 2");
        ok(submit);
        String reverted = changes("p11", "REVIEW").get(0);
        ok(reviewer, "change approve p11 " + reverted);
        ok("set s11/shop/a.properties size 1");

        assertThat(ok("promote s11/shop p11")).contains("nothing to promote", "Withdrew change " + reverted);
        exits(1, "change release p11 " + reverted);

        ok("set s11/shop/a.properties size 3");
        ok(submit);
        ok(reviewer, "change approve p11 " + changes("p11", "REVIEW").get(0));
        assertThat(ok("promote s11/shop p11")).contains("released as change");
        assertThat(ok("get p11/shop/a.properties")).isEqualTo("size=3\n");
    }

    @Test
    void requestOfAPipeline_carriesTheCommit_whoseAuthorCannotApprove() throws Exception {
        write("checkout/config/a.properties", "size=1\n");
        String commit;
        try (Git git =
                Git.init().setDirectory(directory.resolve("checkout").toFile()).call()) {
            git.add().addFilepattern(".").call();
            commit = git.commit()
                    .setSign(false)
                    .setAuthor("Ada", "lovelace@example.org")
                    .setMessage("Add the pool")
                    .call()
                    .getName();
        }
        ok("environment create p12");
        ok("environment settings p12 --approvals 1");
        ok("apply s12/shop checkout/config");
        ok("promote s12/shop p12");

        assertThat(ok("change show p12 " + changes("p12", "REVIEW").get(0)))
                .contains("Add the pool (promoted from s12", "Ada <lovelace@example.org>, commit " + commit);

        ok("apply p12/direct checkout/config");
        List<String> requests = changes("p12", "REVIEW");
        assertThat(requests).hasSize(2);
        for (String name : List.of("ada", "Lovelace@example.org", "lovelace")) {
            InProcessCli author = node.as(name, "publisher");
            for (String id : requests)
                assertThat(author.refused("", "change", "approve", "p12", id)).contains("author of the commit");
        }
        InProcessCli reviewer = node.as("reviewer12", "publisher");
        for (String id : requests) ok(reviewer, "change approve p12 " + id);
    }

    @Test
    void authorOfAPromotedRelease_cannotApprove_butItsReviewerCan() throws Exception {
        InProcessCli lee = node.as("lee", "publisher");
        InProcessCli reviewer = node.as("reviewer16", "publisher");
        lee.ok("size=1\n", "put", "s16/direct/a.properties");
        put("s16/reviewed/a.properties", "size=1\n");
        ok("environment create p16");
        for (String environment : List.of("s16", "p16")) ok("environment settings " + environment + " --approvals 1");
        ok(lee, "set s16/reviewed/a.properties size 2 --submit");
        String staged = changes("s16", "REVIEW").get(0);
        for (String step : List.of("approve", "release")) ok(reviewer, "change " + step + " s16 " + staged);

        for (String application : List.of("direct", "reviewed")) {
            ok("promote s16/" + application + " p16");
            String id = changes("p16", "REVIEW").get(0);
            assertThat(lee.refused("", "change", "approve", "p16", id)).contains("promoted release");
            ok(reviewer, "change approve p16 " + id);
        }
    }

    @Test
    void approvedStage_isSkippedOnlyBySomebodyElse() throws Exception {
        InProcessCli reviewer = node.as("reviewer17", "publisher");
        put("p17/shop/a.properties", "size=1\n");
        ok("environment settings p17 --approvals 1");
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build()) {
            Config config = client.config(InstanceSpec.of("i1", "p17", "shop"));
            ok("change create p17 --submit --set shop/a.properties:size=2 --strategy staged --stage 1:3600");
            String id = changes("p17", "REVIEW").get(0);
            ok(reviewer, "change approve p17 " + id);
            ok("change release p17 " + id);
            Centre.until(
                    "the stage has begun", () -> config.getString("size", "").equals("2"));

            assertThat(node.refused("", "rollout", "advance", "p17", "1")).contains("may not skip");
            ok("rollout pause p17 1");
            ok("rollout resume p17 1");
            ok(reviewer, "rollout advance p17 1");
        }
    }

    @Test
    void revoke_listsTheValidTokensThatThePersonCreated() throws Exception {
        InProcessCli quinn = node.as("quinn", "admin");
        ok(quinn, "token create laptop --role admin");
        ok(node.as("quinnton", "admin"), "token create unrelated --role reader");

        String told = node.refused("", "user", "revoke", "Quinn");
        assertThat(told).contains("revoked token", "laptop").doesNotContain("unrelated");
        assertThat(node.refused("", "user", "revoke", "quinn")).contains("laptop");

        assertThat(ok("user revoke quinn --revoke-tokens")).contains("laptop (admin)");
        assertThat(ok("user revoke quinn")).doesNotContain("laptop");
    }

    @Test
    void conflictingRequest_isMarked_andItsAuthorClosesIt() throws Exception {
        put("p13/shop/a.properties", "size=1\n");
        String id = ok("set p13/shop/a.properties size 2 --submit").split(" ", -1)[1];
        ok("set p13/shop/a.properties size 3");

        assertThat(ok("change list p13")).contains("(conflict)");
        assertThat(ok("change close p13 " + id)).contains(" is closed");
        assertThat(ok("change list p13") + ok("change show p13 " + id)).doesNotContain("rejected");
        assertThat(exits(1, "change release p13 " + id)).contains("A change that is closed");
    }

    @Test
    void emergencyValue_survivesApply_untilTheSourceHasTheSameValue() throws Exception {
        write("git14/a.properties", "checkout=on\nsize=1\n");
        ok("apply p14/shop git14");
        ok("set p14/shop/a.properties checkout off --emergency -m outage");
        assertThat(ok("history p14/shop/a.properties")).contains("emergency");
        write("git14/a.properties", "checkout=on\nsize=2\n");
        ok("apply p14/shop git14");
        assertThat(ok("get p14/shop/a.properties")).isEqualTo("checkout=off\nsize=2\n");

        write("git14/a.properties", "checkout=slow\nsize=2\n");
        assertThat(node.refused("", "apply", "p14/shop", "git14"))
                .contains("emergency release of checkout", "outage", "--undo-emergency checkout");
        exits(10, "apply p14/shop git14 --check");

        write("git14/a.properties", "checkout=off\nsize=2\n");
        assertThat(ok("apply p14/shop git14")).contains("No changes");
        write("git14/a.properties", "checkout=on\nsize=1\n");
        ok("apply p14/shop git14");
        assertThat(ok("get p14/shop/a.properties checkout")).isEqualTo("on\n");
    }

    @Test
    void emergencyReleaseOfASecret_isNotSaidToStopPipelines() throws Exception {
        put("rotated/shop/a.properties", "checkout=on\npassword={secret}first\n");
        ok("set rotated/shop/a.properties checkout off --emergency -m outage");
        ok("set rotated/shop/a.properties password second --emergency -m leak");

        JsonNode source = RestClient.of(node.cli().endpoints())
                .withToken(node.cli().token())
                .json("GET", "/api/v1/envs/rotated/apps/shop/files/a.properties/source", "");

        assertThat(source.path("emergencyKeys")).extracting(JsonNode::asString).containsExactly("checkout");
    }

    @Test
    void emergencyRelease_outlastsAPromotion_untilSomebodyDecides() {
        for (String environment : List.of("s15", "p15"))
            put(environment + "/shop/a.properties", "checkout=on\nsize=1\n");
        ok("environment settings p15 --approvals 1");
        ok("set p15/shop/a.properties checkout off --emergency -m outage");
        ok("set s15/shop/a.properties size 2");

        assertThat(ok("promote s15 p15 --dry-run")).contains("skipped checkout");
        assertThat(exits(1, "promote s15/shop/a.properties p15 --key checkout")).contains("--undo-emergency checkout");
        ok("promote s15/shop/a.properties p15 --key size --dry-run");
        ok("promote s15 p15 --undo-emergency checkout");

        assertThat(ok("change show p15 " + changes("p15", "REVIEW").get(0)))
                .contains("undoes the emergency release of checkout");
    }
}
