package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A promotion copies what the source has changed, under the rules of the target. */
final class PromotedChangesTest extends SharedNodeFixture {
    private int applications;
    private String qa = "";
    private String prod = "";

    @BeforeEach
    void chooseApplication() {
        qa = "qa/shop" + ++applications;
        prod = "prod/shop" + applications;
    }

    private String promote(String rest) {
        return ok("promote " + qa + rest);
    }

    private String refused(String rest) {
        return node.cli().refused("", ("promote " + qa + rest).split(" ", -1));
    }

    @Test
    void firstPromotion_leavesWhatHasAlwaysDiffered() {
        put(qa + "/a.yaml", "url: qa-db\npool: 8\nmock: true\nold: 1\nhosts: [q]\n");
        put(prod + "/a.yaml", "url: prod-db\npool: 8\nown: 1\nold: 1\nhosts: [p1, p2]\n");
        put(qa + "/a.yaml", "url: qa-db2\npool: 12\nmock: true\nnew: 1\nhosts: [q]\n");

        assertThat(promote(" prod"))
                .contains("skipped url: has always differed", "skipped mock: has always differed", "- old: 1")
                .doesNotContain("warning");

        assertThat(ok("get " + prod + "/a.yaml").lines())
                .containsExactlyInAnyOrder("url: prod-db", "pool: 12", "own: 1", "new: 1", "hosts: [p1, p2]");
        assertThat(ok("history " + prod + "/a.yaml -o json")).contains("not copied: url (always differed)");
        assertThat(refused(" prod")).contains("--key url", "--environment-key url");
        assertThat(refused(" prod --dry-run")).contains("--key url");
        promote("/a.yaml prod --key url");
        assertThat(ok("get " + prod + "/a.yaml url")).isEqualTo("qa-db2\n");
        ok("file settings " + prod + "/a.yaml --environment-key mock --environment-key hosts");
        assertThat(promote(" prod")).contains("nothing to promote");
    }

    @Test
    void valueThatNamesTheSource_staysInACopyOfTheTarget() {
        String copied = "url: db.internal\nmotto: none\nwater: none\n";
        put(prod + "/a.yaml", copied);
        put(qa + "/a.yaml", copied);
        put(qa + "/a.yaml", "url: db.QA.internal\nmotto: ask qa\nwater: aqa\nmail: qa2-mail\n");

        assertThat(promote(" prod")).contains("skipped url: names its own environment", "skipped mail: names");

        assertThat(ok("get " + prod + "/a.yaml")).isEqualTo("url: db.internal\nmotto: ask qa\nwater: aqa\n");
    }

    @Test
    void emergencyValue_stays_andHoldsNothingBack() {
        put(qa + "/a.yaml", "retries: 3\npool: 8\n");
        promote(" prod");
        ok("set " + prod + "/a.yaml retries 9 --emergency -m outage");
        ok("set " + qa + "/a.yaml pool 20");

        assertThat(promote(" prod --dry-run --undo-emergency *")).contains("skipped retries");
        assertThat(promote(" prod")).contains("skipped retries: changed in prod");
        assertThat(ok("get " + prod + "/a.yaml")).isEqualTo("retries: 9\npool: 20\n");

        assertThat(refused("/a.yaml prod --key retries")).contains("--undo-emergency retries");
        promote(" prod --undo-emergency retries");
        assertThat(ok("get " + prod + "/a.yaml retries")).isEqualTo("3\n");
    }

    @Test
    void newKeyOfAProfile_hidesNoHotFixOfTheBaseFile() {
        for (String application : List.of(qa, prod))
            put(application + "/application.yml", "limit: 5\ntags: [a]\npool: 1\n");
        put(qa + "/application-qa.yml", "own: 1\n");
        put(prod + "/application-prod.yml", "own: 1\n");
        put(prod + "/application.yml", "limit: 77\ntags: [a, hot]\npool: 1\n");
        put(qa + "/application-qa.yml", "own: 1\nlimit: 8\ntags: [a, c]\npool: 2\n");

        assertThat(promote("/application-qa.yml prod")).contains("skipped limit: changed in both");

        assertThat(ok("get " + prod + "/application-prod.yml")).isEqualTo("own: 1\npool: 2\n");
    }

    @Test
    void newKeyOfAProfilesDocument_hidesNoHotFix() {
        String profile = "---\nspring.config.activate.on-profile: eu\nown: 1\n";
        put(qa + "/a.yaml", "limit: 5\npool: 1\n" + profile);
        promote(" prod");
        put(prod + "/a.yaml", "limit: 77\npool: 1\n" + profile);
        put(qa + "/a.yaml", "limit: 5\npool: 1\n" + profile + "limit: 8\npool: 2\n");

        promote(" prod");

        assertThat(ok("get " + prod + "/a.yaml")).isEqualTo("limit: 77\npool: 1\n" + profile + "pool: 2\n");
    }

    @Test
    void hotFix_stays_evenWithAValueThatTheSourceOnceHad() {
        put(qa + "/a.yaml", "on: false\npool: 8\nn: 1\n");
        promote(" prod");
        ok("set " + qa + "/a.yaml on true");
        promote(" prod");
        put(prod + "/a.yaml", "on: false\npool: 20\nn: 1\n");
        put(qa + "/a.yaml", "on: true\npool: 12\nn: 2\n");

        assertThat(promote(" prod")).contains("skipped on: changed in prod", "skipped pool: changed in both");

        assertThat(ok("get " + prod + "/a.yaml")).isEqualTo("on: false\npool: 20\nn: 2\n");
    }

    @Test
    void undoneValue_isRefused_andItsRepairIsCopied() {
        put(qa + "/a.yaml", "pool: 8\n");
        promote(" prod");
        ok("set " + qa + "/a.yaml pool 0");
        promote(" prod");
        ok("rollback " + prod + "/a.yaml 1");

        assertThat(refused(" prod")).contains("would release the undone value");
        ok("set " + qa + "/a.yaml pool 12");
        promote(" prod");

        assertThat(ok("get " + prod + "/a.yaml pool")).isEqualTo("12\n");
    }

    @Test
    void fileWithoutKeys_isOneValue() {
        put(qa + "/a.conf", "server qa;\n");
        put(prod + "/a.conf", "server prod;\n");

        assertThat(refused(" prod")).contains("--key '*'");
        promote("/a.conf prod --key *");
        put(qa + "/a.conf", "server other;\n");
        promote(" prod");

        assertThat(ok("get " + prod + "/a.conf")).isEqualTo("server other;\n");
    }

    @Test
    void prunedReleases_leaveTheKeyAlone() {
        put("trimmed/shop/a.yaml", "pool: 8\n");
        ok("promote trimmed/shop prod");
        ok("set trimmed/shop/a.yaml pool 12");
        ok("environment settings trimmed --keep-releases 1");
        ok("environment prune trimmed");

        assertThat(node.cli().refused("", "promote", "trimmed/shop", "prod")).contains("pool (history incomplete)");
    }

    @Test
    void fileOfTheSourcesProfile_isComparedWithThatOfTheTargets() {
        put(qa + "/application.yml", "region: x\n");
        put(prod + "/application.yml", "region: x\n");
        ok("file settings " + prod + "/application.yml --environment-key region");
        put(qa + "/application-qa.yml", "size: 20\nurl: qa-db\n");
        assertThat(refused(" prod")).contains("application-prod.yml", "own profile");
        put(prod + "/application-prod.yml", "size: 20\nurl: prod-db\n");
        put(qa + "/application-qa.yml", "size: 25\nurl: qa-db\nregion: y\n");

        assertThat(ok("diff " + qa + " prod")).contains("application-prod.yml (from application-qa.yml)", "20 -> 25");
        assertThat(promote(" prod")).contains("skipped region: environment-specific");

        assertThat(ok("get " + prod + "/application-prod.yml")).isEqualTo("size: 25\nurl: prod-db\n");
        assertThat(ok("list " + prod)).doesNotContain("application-qa.yml");
        promote("/application-qa.yml prod --key url");
        assertThat(ok("get " + prod + "/application-prod.yml url")).isEqualTo("qa-db\n");
    }

    @Test
    void fileOfAProfile_isValidatedMergedWithItsBaseFile() {
        put(prod + "/app.schema.json", """
                {"required": ["url"], "additionalProperties": false,
                 "properties": {"url": {}, "tls": {}, "max-size": {"maximum": 9}},
                 "if": {"required": ["tls"]}, "then": {"properties": {"url": {"pattern": "^https"}}}}""");
        put(prod + "/app.yaml", "url: http\n");
        ok("file settings " + prod + "/app.yaml --schema app.schema.json");

        assertThat(node.ok("max-size: 5", "put", prod + "/app-eu.yaml")).doesNotContain("warning");
        for (String bad : new String[] {"max-size: 50", "sise: 5", "tls: true"})
            assertThat(node.cli().refused(bad, "put", prod + "/app-eu.yaml")).contains("does not match its schema");
        ok("set " + prod + "/app.yaml url https");
        ok("set " + prod + "/app-eu.yaml tls true");
        assertThat(node.cli().refused("url: http", "put", prod + "/app.yaml")).contains("app-eu.yaml");
        ok("file settings " + prod + "/app-eu.yaml --schema app.schema.json");
        ok("set " + prod + "/app-eu.yaml max-size 6");
        put(prod + "/other.yaml", "max-size: 50");
    }

    @Test
    void lastApproval_releasesThePromotionOfSomebodyWhoMayRelease() throws IOException {
        put(qa + "/a.yaml", "pool: 8\n");
        promote(" gated");
        ok("environment settings gated --approvals 1");
        String file = qa.replace("qa/", "gated/") + "/a.yaml";
        InProcessCli reviewer = createUser("reviewer", "gated/*/*:approve");
        InProcessCli editor = createUser("editor", "gated/*/*:edit");

        ok("set " + qa + "/a.yaml pool 12");
        promote(" gated");
        String id = changes("gated", "REVIEW").get(0);
        assertThat(ok(reviewer, "change show gated " + id)).contains("the last approval releases it");
        assertThat(ok(reviewer, "change approve gated " + id)).contains("is released");
        assertThat(ok("get " + file + " pool")).isEqualTo("12\n");
        assertThat(ok("change release gated " + id)).contains("is released");
        ok("change rollback gated " + id);
        node.cli().refused("", "change", "release", "gated", id);

        ok("set " + qa + "/a.yaml pool 14");
        ok(editor, "promote " + qa + " gated");
        id = changes("gated", "REVIEW").get(0);
        ok(reviewer, "change show gated " + id);
        assertThat(ok(reviewer, "change approve gated " + id)).contains("is approved");
        assertThat(ok("get " + file + " pool")).isEqualTo("8\n");
    }

    @Test
    void lastApprovalInAFreeze_holds_andReleasesNothing() throws IOException {
        put("frozen/shop/a.yaml", "pool: 8\n");
        ok("environment settings frozen --approvals 1");
        write("frozen-source/shop/default/a.yaml", "pool: 12\n");
        ok("apply frozen frozen-source");
        ok("environment settings frozen --freeze 2020-01-01T00:00:00Z..2099-01-01T00:00:00Z");
        InProcessCli reviewer = createUser("night", "frozen/*/*:approve");
        String id = changes("frozen", "REVIEW").get(0);
        ok(reviewer, "change show frozen " + id);

        assertThat(reviewer.run("", "change", "approve", "frozen", id).text()).contains("its release has failed");

        assertThat(changes("frozen", "APPROVED")).containsExactly(id);
    }

    @Test
    void changeWithATime_saysWhenItIsReleased() {
        put(prod + "/a.yaml", "pool: 8\n");
        String create = "change create prod --at 2090-06-15T12:00:00Z --set shop" + applications + "/a.yaml:pool=9";

        assertThat(ok(create)).contains("scheduled for 2090-06-1");
        assertThat(ok(create + " --submit")).contains("is scheduled for 2090-06-1");
    }

    private InProcessCli createUser(String name, String grant) throws IOException {
        ok("token create " + name + " --grant qa/*/*:read --grant " + grant + " --to " + name + ".token");
        return new InProcessCli(
                directory,
                node.cli().endpoints(),
                Files.readString(directory.resolve(name + ".token")).strip());
    }
}
