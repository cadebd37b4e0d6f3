package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RecordingReceiver;
import dev.attune.model.config.InstanceSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ApplyTest extends SharedNodeFixture {
    @Test
    void folder_isShownAsDiffsAndReleasedAsOneChange() throws Exception {
        put("plan/orders/app.yaml", "size: 1\n");
        write("plan/orders/default/app.yaml", "size: 2\n");
        write("plan/web/default/conf.d/site.conf", "listen 80;\r\n");
        write("plan/.github/workflows/ci.yml", "on: push\n");

        assertThat(exits(10, "apply plan plan --check"))
                .contains("-size: 1", "+size: 2", "Plan: 1 changed, 1 new, 0 unchanged.");
        assertThat(ok("get plan/orders/app.yaml")).isEqualTo("size: 1\n");
        ok("apply plan plan");

        assertThat(ok("get plan/web/default/conf.d/site.conf")).isEqualTo("listen 80;\r\n");
        assertThat(ok("apply plan plan -o json")).contains("\"outcome\" : \"unchanged\"");
        ok("apply plan plan --check");
        assertThat(changes("plan", "RELEASED")).hasSize(1);
    }

    @Test
    @Tag("full")
    void manyFiles_areValidatedApprovedRolledOutAndUndoneAsOneChange() throws Exception {
        write("large/zshared/default/db.yaml", "host: db\n");
        for (int i = 100; i < 520; i++)
            write("large/orders/default/f" + i + ".yaml", "attune.import: zshared/db.yaml\n");
        write("large/orders/default/z.yaml", "attune.import: zshared/bd.yaml\n");

        assertThat(exits(2, "apply large large"))
                .contains("z.yaml", "bd.yaml", "1 invalid")
                .doesNotContain("default/f519");
        assertThat(ok("list")).doesNotContain("large");

        remove("large/orders/default/z.yaml");
        assertThat(ok("apply large large --no-diff")).contains("zshared/db.yaml becomes public", "Released.");

        ok("environment settings large --approvals 1");
        for (int i = 100; i < 520; i++) write("large/orders/default/f" + i + ".yaml", "k" + i + ": 2\n");
        InProcessCli author = node.as("large-author", "publisher");
        ok(author, "apply large large --strategy atomic");
        assertThat(changes("large", "REVIEW")).hasSize(1);
        String id = changes("large", "REVIEW").get(0);
        try (AttuneClient client = connect();
                Config instance = client.config(InstanceSpec.of("i1", "large", "orders"))) {
            Centre.until(
                    "the instance is listed", () -> ok("instances large/orders").contains("i1"));
            ok("change approve large " + id);
            assertThat(ok(author, "change release large " + id + " --wait")).contains(" released");
            assertThat(instance.getInt("k100", 0) + instance.getInt("k519", 0)).isEqualTo(4);
        }
        ok("environment create large-copy");
        ok("environment settings large-copy --approvals 1");
        ok(author, "promote large large-copy --yes");
        String promotion = changes("large-copy", "REVIEW").get(0);
        // The administrator wrote one of the promoted releases.
        ok(node.as("large-reviewer", "publisher"), "change approve large-copy " + promotion);
        assertThat(ok(author, "promote large large-copy --yes")).contains("nothing to promote");
        assertThat(changes("large-copy", "RELEASED")).hasSize(1);
        assertThat(ok("get large-copy/orders/f519.yaml")).isEqualTo("k519: 2\n");
        ok("change rollback large " + id);
        assertThat(exits(10, "apply large large --check")).contains("420 changed");
    }

    @Test
    @Tag("full")
    @OnlyInLongRun
    void planAboveOneChange_needsSplit() throws Exception {
        for (int i = 0; i < 7; i++) write("split/f" + i + ".txt", "0123456789abcde\n".repeat(60_000));
        assertThat(exits(2, "apply split/a split --no-diff")).contains("nothing was applied", "--split");
        assertThat(ok("apply split/a split --no-diff --split")).contains("Released 7 changes.");
        assertThat(ok("apply split/b split --no-diff --exclude f6.txt")).contains("Released.");
    }

    @Test
    void referenceToALaterFileOfAChange_getsItsNewValue() throws Exception {
        put("order-from/a/z.yaml", "host: old\n");
        put("order-from/a/z.yaml", "host: new\n");
        put("order-from/a/b.yaml", "url: x-${a/z.yaml#host}\n");
        put("order-to/a/z.yaml", "host: old\n");
        ok("promote order-from order-to --yes");
        assertThat(ok("application effective order-to/a")).contains("x-new");
    }

    @Test
    void manyDistinctImports_areOneChange() throws Exception {
        for (int i = 0; i < 40; i++) write("wide/base" + i + ".yaml", "a: 1\n");
        ok("apply wide/orders wide");
        for (int i = 0; i < 40; i++) write("wide/user" + i + ".yaml", "attune.import: base" + i + ".yaml\n");

        assertThat(ok("apply wide/orders wide")).contains("Released.");
    }

    @Test
    void settingsAndSchemaOfTheFolder_countForItsFiles() throws Exception {
        write("typed/attune.json", "\uFEFF" + """
                {"environment": "typed", "files": [{"application": "a", "file": "app.yaml", "schema": "s.schema.json"},
                  {"application": "a", "file": "chart.yaml", "format": "text"}]}""");
        write("typed/a/default/s.schema.json", "{\"required\": [\"size\"]}");
        write("typed/a/default/chart.yaml", "a: {{ .Values.a }}\n");
        write("typed/a/default/app.yaml", "sise: 1\n");

        assertThat(exits(2, "apply typed")).contains("nothing was applied", "app.yaml", "size");
        assertThat(ok("file settings typed/a/app.yaml")).doesNotContain("s.schema.json");

        write("typed/a/default/app.yaml", "size: 1\n");
        assertThat(ok("apply typed")).contains("Released.");
        assertThat(ok("apply typed")).contains("No changes: 3 unchanged.");
        exits(2, "unset typed/a/app.yaml size");
    }

    @Test
    void refusals_nameTheWayOut() throws Exception {
        write("advice/chart.yaml", "a: {{ .Values.a }}\n");
        assertThat(exits(2, "apply advice/web advice")).contains("declare a format in attune.json");

        put("advice/web/db.yaml", "a: 1\n");
        put("advice/web/app.yaml", "attune.import: web/db.yaml\n");
        assertThat(exits(1, "application rename advice/web www")).contains("write FILE instead of web/FILE");
    }

    @Test
    void prune_deletesOnlyWhatThisSourceAppliedAndRemoved() throws Exception {
        put("prune/a/manual.yaml", "a: 1\n");
        put("prune/a/adopted.yaml", "a: 1\n");
        for (String name : List.of("adopted", "excluded", "imported", "gone"))
            write("prune/a/default/" + name + ".yaml", "a: 1\n");
        write("prune/a/default/user.yaml", "attune.import: imported.yaml\n");
        write("team/prune/a/default/other.yaml", "a: 1\n");
        ok("apply prune prune");
        ok("apply prune team/prune --prune");
        ok("file delete prune/a/gone.yaml");
        for (String name : List.of("adopted", "imported", "gone")) remove("prune/a/default/" + name + ".yaml");

        assertThat(ok("apply prune prune")).contains("adopted.yaml is kept", "--prune");
        assertThat(exits(2, "apply prune prune --prune")).contains("is imported by");
        write("prune/a/default/user.yaml", "a: 2\n");
        ok("apply prune prune --prune --exclude **/excluded.yaml");

        assertThat(ok("list prune/a")).contains("manual", "other", "excluded").doesNotContain("adopted", "imported");
        put("prune/a/adopted.yaml", "a: 3\n");
        ok("apply prune prune --prune --check");
    }

    @Test
    void secrets_areComparedOnlyForWhoSuppliedThemOrMayReadThem() throws Exception {
        InProcessCli pipeline = node.as("pipeline", "publisher");
        write("secret/a/default/db.properties", "one={secret}hunter1\ntwo={secret}hunter2\n");
        write("secret/a/default/db.conf", "password {secret}hunter3\n");
        assertThat(ok(pipeline, "apply secret secret")).doesNotContain("hunter");

        ok(pipeline, "apply secret secret --check");
        ok("apply secret secret --check");
        assertThat(ok(node.as("stranger", "publisher"), "apply secret secret --dry-run"))
                .contains("2 changed");

        write("secret/a/default/db.properties", "one={secret}hunter1\ntwo={secret}hunter4\n");
        assertThat(ok(pipeline, "apply secret secret"))
                .contains("+two=•••••• (new secret)")
                .doesNotContain("+one", "hunter");
        assertThat(ok("application effective secret/a --reveal")).contains("hunter1", "hunter4");

        ok("set secret/a/db.properties one guessed");
        write("secret/a/default/db.properties", "one={secret}guessed\ntwo={secret}hunter4\n");
        assertThat(ok(pipeline, "apply secret secret --dry-run")).contains("+one");

        write("secret/a/default/db.properties", "one=guessed\ntwo={secret}hunter4\n");
        assertThat(ok("apply secret secret"))
                .contains("the source has the secret one in plaintext")
                .doesNotContain("guessed", "hunter");
        assertThat(ok("get secret/a/db.properties")).doesNotContain("guessed");
        write("secret/a/default/db.conf", "requirepass hunter3\n");
        assertThat(exits(2, "apply secret secret")).contains("marks none").doesNotContain("hunter");
    }

    @Test
    void secretThatTheSourceOnlyNames_keepsItsValue_andIsDeletedOnlyByName() throws Exception {
        InProcessCli pipeline = node.as("namer", "publisher");
        write("named/app.yaml", "size: 1\npassword: \"{secret}\"\n");
        assertThat(ok(pipeline, "apply named/a named"))
                .contains("password is withheld from programs until you run: attune set");
        ok("set named/a/app.yaml password hunter2");
        ok(pipeline, "apply named/a named --check");

        write("named/app.yaml", "size: 2\npassword: \"{secret}\"\n");
        ok(pipeline, "apply named/a named");
        assertThat(ok("get named/a/app.yaml --reveal")).contains("size: 2", "hunter2");

        write("named/app.yaml", "size: 2\npassword: \"{secret}\"\ntoken: \"{secret}\"\n");
        assertThat(exits(2, "apply named/a named")).contains("attune set named/a/default/app.yaml token --secret");
        write("named/app.yaml", "size: 3\n");
        assertThat(exits(2, "apply named/a named")).contains("--delete-secret password");
        ok("apply named/a named --delete-secret password");
        assertThat(ok("get named/a/app.yaml")).isEqualTo("size: 3\n");
    }

    @Test
    void secretThatWasChangedInAttune_staysUntilTheSourceHasANewValue() throws Exception {
        InProcessCli pipeline = node.as("rotator", "publisher");
        write("rotated/app.yaml", "size: 1\ndb.password: one\n");
        write("rotated/app.env", "TOKEN_PASSWORD=uno\n");
        assertThat(ok(pipeline, "apply rotated/a rotated"))
                .contains("app.yaml: db.password", "app.env: TOKEN_PASSWORD");
        ok("set rotated/a/app.yaml db.password two");
        put("rotated/a/app.env", "TOKEN_PASSWORD=dos\n");
        assertThat(ok(pipeline, "apply rotated/a rotated --dry-run")).contains("Keeps the manual edit", "No changes");
        assertThat(ok("apply rotated/a rotated --dry-run")).contains("Keeps the manual edit", "No changes");

        write("rotated/app.yaml", "size: 2\ndb.password: one\n");
        assertThat(ok(pipeline, "apply rotated/a rotated")).doesNotContain("new secret");
        assertThat(ok(pipeline, "apply rotated/a rotated --dry-run")).contains("Keeps the manual edit", "No changes");
        InProcessCli successor = node.as("successor", "publisher");
        assertThat(ok(successor, "apply rotated/a rotated")).contains("db.password was changed in Attune and stays");
        assertThat(ok(successor, "apply rotated/a rotated --dry-run")).contains("Keeps the manual edit", "No changes");
        assertThat(ok("get rotated/a/app.yaml --reveal")).contains("size: 2", "two");
        assertThat(ok("get rotated/a/app.env --reveal")).contains("dos");

        write("rotated/app.yaml", "size: 2\ndb.password: three\n");
        ok(successor, "apply rotated/a rotated");
        assertThat(ok("get rotated/a/app.yaml --reveal")).contains("three");

        ok("set rotated/a/app.yaml db.password four");
        write("rotated/app.yaml", "size: 2\ndb.password: four\n");
        ok("apply rotated/a rotated");
        ok("set rotated/a/app.yaml db.password five");
        assertThat(ok("apply rotated/a rotated --dry-run")).contains("Keeps the manual edit", "No changes");
    }

    @Test
    void secretOfAnAdoptedFile_staysToo_andANewValueSurvivesTheWaitForApproval() throws Exception {
        InProcessCli pipeline = node.as("adopter", "publisher");
        putPlaintext("adopted/a/app.properties", "db.password=one\n");
        write("adopted/app.properties", "db.password=one\n");
        ok(pipeline, "apply adopted/a adopted");
        ok("secret encrypt adopted/a");
        ok("set adopted/a/app.properties db.password two");
        assertThat(ok(pipeline, "apply adopted/a adopted --dry-run")).contains("Keeps the manual edit", "No changes");

        ok("environment settings adopted --approvals 1");
        write("adopted/app.properties", "db.password=three\n");
        ok(pipeline, "apply adopted/a adopted");
        assertThat(ok(pipeline, "apply adopted/a adopted")).contains("waits for approval");
        ok("change approve adopted " + changes("adopted", "REVIEW").get(0));
        ok(pipeline, "apply adopted/a adopted");
        assertThat(ok("get adopted/a/app.properties --reveal")).contains("three");
    }

    @Test
    void emptyValueOfTheSource_keepsASecret() throws Exception {
        write("blank/app.yaml", "redis:\n  password:\n  port: 1\n");
        write("blank/db.properties", "db.password=\n");
        ok("apply blank/a blank");
        ok("set blank/a/app.yaml redis.password hunter1");
        ok("set blank/a/db.properties db.password hunter2");

        assertThat(ok("apply blank/a blank")).doesNotContain("new secret");
        ok("apply blank/a blank --check");
        assertThat(ok("application effective blank/a --reveal")).contains("hunter1", "hunter2");
    }

    @Test
    void unusualPassword_isEncryptedOrRefused() throws Exception {
        write("unusual/db.properties", "db.password=first\ndb.password=second\n");
        assertThat(exits(2, "apply unusual/a unusual")).contains("line 1").doesNotContain("first", "second");

        write("unusual/db.properties", "db.password=Zq9k4x${a\n");
        assertThat(ok("apply unusual/a unusual")).doesNotContain("Zq9k");
        assertThat(ok("get unusual/a/db.properties")).doesNotContain("Zq9k");
        try (AttuneClient client = connect();
                Config instance = client.config(InstanceSpec.of("i1", "unusual", "a"))) {
            assertThat(instance.awaitServer(Duration.ofMinutes(1))).isTrue();
            assertThat(instance.getString("db.password", "")).isEqualTo("Zq9k4x${a");
        }
    }

    @Test
    void markingAValueAsSecret_namesTheReleasesThatShowIt() {
        put("marked/a/app.yaml", "size: 1\n");
        ok("set marked/a/app.yaml password hunter2 --plaintext");
        ok("set marked/a/app.yaml size 2");

        assertThat(ok("set marked/a/app.yaml password --secret"))
                .contains("releases [2, 3] still show password", "attune file purge marked/a/app.yaml --exposed");
        assertThat(ok("file purge marked/a/app.yaml --exposed")).contains("purged releases [2, 3]");
        assertThat(ok("get marked/a/app.yaml --reveal")).contains("hunter2");
        assertThat(ok("file purge marked/a/app.yaml --exposed")).contains("no release");

        ok("set marked/a/app.yaml password open --plaintext");
        assertThat(ok("get marked/a/app.yaml")).contains("open");
    }

    @Test
    void plaintextCopies_inAChangeRequestOrAnotherEnvironment_areNamedAndPurged() {
        putPlaintext("copied/a/app.yaml", "size: 1\n# attune:plaintext password\npassword: hunter2\n");
        ok("promote copied copied-next");
        ok("change create copied --submit --set a/app.yaml:size=2");
        String id = changes("copied", "APPROVED").get(0);

        assertThat(ok("set copied/a/app.yaml password --secret")).contains("attune change reject copied " + id);
        exits(1, "file purge copied/a/app.yaml --exposed");
        ok("change reject copied " + id + " -m leak");
        ok("file purge copied/a/app.yaml --exposed");

        assertThat(node.cli()
                        .run("", "change", "show", "copied", id, "-o", "json")
                        .text())
                .doesNotContain("hunter2");
        assertThat(ok("promote copied/a/app.yaml copied-next --key password"))
                .contains("releases [1] still show password");
    }

    @Test
    void settingsOfAChangedFile_areStoredOnlyWithItsRelease() throws Exception {
        write("thawed/a/default/app.yaml", "size: 1\n");
        write("thawed/attune.json", """
                {"files": [{"application": "a", "file": "app.yaml", "owner": "ada"}]}""");
        InProcessCli author = node.as("freezer", "publisher");
        ok("environment create thawed");
        ok("environment settings thawed --approvals 1");
        ok(author, "apply thawed thawed");
        assertThat(ok("file settings thawed/a/app.yaml")).doesNotContain("ada");

        ok("change approve thawed " + changes("thawed", "REVIEW").get(0));
        ok(author, "apply thawed thawed");
        assertThat(ok("file settings thawed/a/app.yaml")).contains("ada");
    }

    @Test
    void settingsThatChangeWhatInstancesGet_waitForTheApproval() throws Exception {
        InProcessCli author = node.as("settler", "publisher");
        write("gated/a/default/db.yaml", "url: x\n");
        ok(author, "apply gated gated");
        ok("environment settings gated --approvals 1");
        write("gated/b/default/app.yaml", "attune.import: a/db.yaml\n");
        write("gated/b/default/t.yaml", "a: {{ b }}\n");
        String manifest = """
            {"files": [{"application": "a", "file": "db.yaml", "public": true},
                       {"application": "b", "file": "t.yaml", "format": "text", "public": false}]}""";
        write("gated/attune.json", manifest);

        ok(author, "apply gated gated");
        String first = changes("gated", "REVIEW").get(0);
        assertThat(ok("apply gated gated")).contains(first + " waits for approval");
        assertThat(ok("file settings gated/a/db.yaml")).doesNotContain("true");
        assertThat(ok("change show gated " + first)).contains("db.yaml: public: false -> true", "-> \"text\"");
        ok("change approve gated " + first);
        ok(author, "apply gated gated --wait");
        ok(author, "apply gated gated --check");

        write("gated/attune.json", manifest.replace("false", "true"));
        ok(author, "apply gated gated");
        String second = changes("gated", "REVIEW").get(0);
        ok("file settings gated/b/t.yaml --owner somebody");
        assertThat(ok("change approve gated " + second)).contains("its release has failed");
        assertThat(exits(4, "change release gated " + second)).contains("were modified after the change");
        ok("file settings gated/b/t.yaml --owner=");
        ok(author, "apply gated gated --wait");
        assertThat(ok("file settings gated/b/t.yaml")).contains("true");
    }

    @Test
    void tagThatChangesWhatClientsGet_waitsForTheApproval() throws Exception {
        InProcessCli author = node.as("tagger", "publisher");
        write("tagged/a/default/g.yaml", "v: 1\n");
        ok(author, "apply tagged tagged");
        ok("environment settings tagged --approvals 1");
        write("tagged/attune.json", """
            {"files": [{"application": "a", "file": "g.yaml", "tags": ["nacos.dataId=g"]}]}""");

        ok(author, "apply tagged tagged");
        assertThat(ok("file settings tagged/a/g.yaml")).doesNotContain("nacos.dataId");
        ok("change approve tagged " + changes("tagged", "REVIEW").get(0));
        ok(author, "apply tagged tagged");
        assertThat(ok("file settings tagged/a/g.yaml")).contains("nacos.dataId=g");
    }

    @Test
    void waitingChange_isFoundAgainAndWithdrawnWhenTheFolderChanges() throws Exception {
        InProcessCli author = node.as("author", "publisher");
        write("review/a/default/old.yaml", "a: 1\n");
        ok(author, "apply review review");
        ok("environment settings review --approvals 1");
        remove("review/a/default/old.yaml");
        write("review/a/default/db.properties", "password={secret}first\n");

        ok(author, "apply review review --prune");
        String first = changes("review", "REVIEW").get(0);
        assertThat(ok(author, "apply review review --prune")).contains(first + " waits for approval");
        write("review/a/default/db.properties", "password={secret}second\n");
        assertThat(ok(author, "apply review review --prune")).contains("Withdrew change " + first);

        assertThat(changes("review", "REVIEW")).hasSize(1);
        ok("change approve review " + changes("review", "REVIEW").get(0));
        assertThat(ok("application effective review/a --reveal"))
                .contains("second")
                .doesNotContain("old.yaml");
        ok(author, "apply review review --prune --check");
    }

    @Test
    void strategyOrRolloutPolicy_releasesByARollout() throws Exception {
        write("staged/app.yaml", "size: 1\n");
        write("staged/careful.policy", """
                kind: RolloutPolicy
                metadata: {name: careful, app: a}
                spec: {match: {keys: [size]}, stages: [1, 100%], stage: {minTime: 10m, deadline: 30m}}
                """);
        ok("apply staged/a staged");
        write("staged/app.yaml", "size: 2\n");
        assertThat(ok("apply staged/a staged --strategy atomic --wait")).contains(" released", "Released.");

        try (AttuneClient client = connect();
                Config instance = client.config(InstanceSpec.of("i1", "staged", "a"))) {
            assertThat(instance.awaitServer(Duration.ofMinutes(1))).isTrue();
            Centre.until(
                    "the instance is listed", () -> ok("instances staged/a").contains("i1"));
            write("staged/app.yaml", "size: 3\n");

            assertThat(ok("apply staged/a staged")).contains("Rollout policy careful", "rollout 2");
            assertThat(ok("apply staged/a staged")).contains("1 in a rollout");
            assertThat(changes("staged", "RELEASING")).hasSize(1);
            assertThat(exits(1, "application rename staged/a b")).contains("has instances");
        }
    }

    @Test
    void manyNewFiles_getOneLineEach_andHideNoChangedValue() throws Exception {
        write("brief/old/default/a.yaml", "size: 1\ngone: 1\n");
        ok("apply brief brief");
        write("brief/old/default/a.yaml", "size: 2\n");
        write("brief/old/east/a.yaml", "size: 3\n");
        for (int i = 0; i < 20; i++) write("brief/fresh/default/f" + i + ".yaml", "added" + i + ": 1\n");
        assertThat(exits(10, "apply brief brief --check")).contains("+added19: 1");
        write("brief/fresh/east/f0.yaml", "added0: 2\n");

        assertThat(exits(10, "apply brief brief --check -o json")).contains("+added19: 1");
        assertThat(ok("apply brief brief"))
                .contains("new brief/fresh/f19.yaml\n", "21 new files are not shown")
                .contains("-size: 1", "-gone: 1", "+size: 2", "+size: 3")
                .doesNotContain("+added");
    }

    @Test
    void rolloutWebhook_needsAPermittedDestination() throws Exception {
        write("hooked/app.yaml", "a: 1\n");
        try (RecordingReceiver receiver = new RecordingReceiver()) {
            String apply = "apply hooked/a hooked --wait --webhook " + receiver.origin() + "/done";
            assertThat(node.cli().refused("", apply.split(" "))).contains("attune notify allow " + receiver.origin());
            ok("notify allow " + receiver.origin());
            ok(apply);
            Centre.until("the webhook is called", () -> !receiver.requests().isEmpty());
        }
    }

    private AttuneClient connect() {
        return AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .build();
    }
}
