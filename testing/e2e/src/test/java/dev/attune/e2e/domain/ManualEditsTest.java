package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.model.config.InstanceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code apply} releases what has changed in its source, and {@code environment pull} writes the other edits back. */
final class ManualEditsTest extends SharedNodeFixture {
    private static final String KEEPS = "Keeps the manual edit of ";
    private static final String OVERWRITES = "Overwrites the manual edit of ";

    private String read(String path) throws IOException {
        return Files.readString(directory.resolve(path));
    }

    @Test
    void hotFix_staysUntilTheSourceChangesItsKey() throws Exception {
        write("fix/shop/default/app.yaml", "captcha: true\nsize: 1\nold: 1\n");
        ok("apply fix fix");
        ok(node.as("alice", "publisher"), "set fix/shop/app.yaml captcha=false added=1 -m outage");
        ok("unset fix/shop/app.yaml old");
        assertThat(exits(10, "apply fix fix --check")).contains(KEEPS, "No changes");
        assertThat(ok("apply fix fix")).contains("No changes").doesNotContain("Stored the settings");

        for (int size = 2; size < 4; size++) {
            write("fix/shop/default/app.yaml", "captcha: true\n# The pool.\nsize: " + size + "\nold: 1\n");
            ok("apply fix fix --dry-run --fail-on-warning --accept-warning no-vote --markdown fix.md");
            assertThat(read("fix.md")).contains(KEEPS, "alice", "outage");
            assertThat(ok("apply fix fix")).contains(KEEPS + "old in").doesNotContain(OVERWRITES);
            assertThat(ok("get fix/shop/app.yaml").lines())
                    .containsExactlyInAnyOrder("captcha: false", "# The pool.", "size: " + size, "added: 1");
            assertThat(ok("apply fix fix")).contains("No changes");
        }

        write("fix/shop/default/app.yaml", "captcha: auto\nsize: 3\nold: 1\n");
        String note = OVERWRITES + "captcha in shop/default/app.yaml, written by alice at ";
        assertThat(ok("apply fix fix")).contains(note, KEEPS + "added in");
        assertThat(ok("history fix/shop")).contains(note);

        ok("apply fix fix --self-heal");
        assertThat(ok("get fix/shop/app.yaml")).isEqualTo("captcha: auto\nsize: 3\nold: 1\n");
        ok("apply fix fix --check");
    }

    @Test
    void emptiedFile_isRefused_althoughAnEditWouldStayInIt() throws Exception {
        write("emptied/app.yaml", "a: 1\n");
        ok("apply emptied/shop emptied");
        ok("set emptied/shop/app.yaml b 2");
        write("emptied/app.yaml", "");

        assertThat(node.cli().run("", "apply", "emptied/shop", "emptied").text())
                .contains("empty-content");
        assertThat(ok("get emptied/shop/app.yaml")).isEqualTo("a: 1\nb: 2\n");
    }

    @Test
    void emergencyValue_staysProtected_whenAnotherSourceTakesItsFile() throws Exception {
        write("taken/app.yaml", "a: 1\n");
        ok("apply taken/shop taken");
        ok("set taken/shop/app.yaml a 2 --emergency -m outage");
        ok("apply taken/shop taken --source other");

        write("taken/app.yaml", "a: 3\n");

        assertThat(exits(2, "apply taken/shop taken --source other")).contains("--undo-emergency a");
    }

    @Test
    void hotFixOfARollbackOrAChangeRequest_stays() throws Exception {
        write("back/app.yaml", "a: 1\nb: 1\nc: 1\n");
        ok("apply back/shop back");
        ok("set back/shop/app.yaml a 2");
        ok("set back/shop/app.yaml a 3");
        ok("rollback back/shop/app.yaml --yes");
        ok("set back/shop/app.yaml c 9 --submit");
        ok("change release back " + changes("back", "APPROVED").getFirst());

        write("back/app.yaml", "a: 1\nb: 2\nc: 1\n");
        ok("apply back/shop back");

        assertThat(ok("get back/shop/app.yaml")).isEqualTo("a: 2\nb: 2\nc: 9\n");
    }

    @Test
    void sourceThatHasCaughtUp_isTheNewBase() throws Exception {
        put("adopt/shop/app.yaml", "a: 1\n");
        write("adopt/app.yaml", "a: 1\n");
        ok("apply adopt/shop adopt");
        ok("set adopt/shop/app.yaml a 2");
        write("adopt/app.yaml", "a: 2\n");
        ok("apply adopt/shop adopt --check");
        assertThat(ok("apply adopt/shop adopt")).contains("No changes");

        ok("set adopt/shop/app.yaml a 3");
        ok("apply adopt/shop adopt");
        assertThat(ok("get adopt/shop/app.yaml")).isEqualTo("a: 3\n");

        write("adopt/app.yaml", "a: 1\n");
        ok("apply adopt/shop adopt");
        assertThat(ok("get adopt/shop/app.yaml")).isEqualTo("a: 1\n");
    }

    @Test
    void listAndFlagAndText_areOneKeyEach() throws Exception {
        String flag = "flags:\n  f:\n    state: ENABLED\n    variants: {a: 1, b: 2}\n    defaultVariant: ";
        write("units/app.yaml", "hosts: [a, b]\nports: [1, 2]\n" + flag + "a\n");
        write("units/one.conf", "one\n");
        write("units/two.conf", "two\n");
        ok("apply units/shop units");
        ok("set units/shop/app.yaml hosts[0]=x ports[0]=9 flags.f.state=DISABLED");
        put("units/shop/one.conf", "fixed\n");
        put("units/shop/two.conf", "fixed\n");
        write("units/app.yaml", "hosts: [a, c]\nports: [1, 2]\n" + flag + "b\n");
        write("units/two.conf", "three\n");

        assertThat(ok("apply units/shop units")).contains(KEEPS + "one.conf", OVERWRITES + "two.conf");

        assertThat(ok("get units/shop/app.yaml")).isEqualTo("hosts: [a, c]\nports: [9, 2]\n" + flag + "b\n");
        assertThat(ok("get units/shop/one.conf") + ok("get units/shop/two.conf"))
                .isEqualTo("fixed\nthree\n");
    }

    @Test
    void changeThatWasNeverReleased_isNoBase() throws Exception {
        InProcessCli author = node.as("author", "publisher");
        write("review/app.yaml", "a: 1\nb: 1\n");
        ok(author, "apply review/shop review");
        ok("set review/shop/app.yaml a 2 -m urgent");
        ok("environment settings review --approvals 1");
        write("review/app.yaml", "a: 3\nb: 1\n");
        assertThat(ok(author, "apply review/shop review")).contains(OVERWRITES + "a in", "urgent");
        assertThat(ok(author, "apply review/shop review")).contains(OVERWRITES + "a in");

        write("review/app.yaml", "a: 1\nb: 2\n");
        ok(author, "apply review/shop review");
        ok("change approve review " + changes("review", "REVIEW").get(0));
        ok(author, "apply review/shop review");

        assertThat(ok("get review/shop/app.yaml")).isEqualTo("a: 2\nb: 2\n");
    }

    @Test
    void hotFixDuringTheSourcesRollout_stays() throws Exception {
        write("beside/app.yaml", "a: 1\nb: 1\n");
        ok("apply beside/shop beside");
        try (AttuneClient client = AttuneClient.builder()
                        .endpoints(node.cli().endpoints())
                        .token(node.cli().token())
                        .snapshotDirectory(null)
                        .build();
                Config instance = client.config(InstanceSpec.of("i1", "beside", "shop"))) {
            Centre.until(
                    "the instance is listed", () -> ok("instances beside/shop").contains("i1"));
            write("beside/app.yaml", "a: 2\nb: 1\n");
            ok("apply beside/shop beside --strategy staged --stage 1:3600");
            Centre.until("the stage runs", () -> instance.getInt("a", 0) == 2);
            ok("set beside/shop/app.yaml b 2");
            assertThat(ok("apply beside/shop beside")).contains(KEEPS + "b in").doesNotContain("Stopped");
            ok("rollout advance beside 1");
            Centre.until(
                    "the rollout has ended",
                    () -> ok("get beside/shop/app.yaml a").equals("2\n"));

            ok("apply beside/shop beside");
            assertThat(ok("get beside/shop/app.yaml")).isEqualTo("a: 2\nb: 2\n");
        }
    }

    @Test
    void stoppedEdit_failsTheJob_andHoldsBackOnlyItsApplication() throws Exception {
        write("stop/shop/default/app.yaml", "a: 1\n");
        write("stop/mail/default/app.yaml", "a: 1\n");
        ok("apply stop stop");
        write("stop/shop/default/app.yaml", "a: 99\n");
        ok("apply stop stop");
        ok("rollback stop/shop/app.yaml --yes");
        write("stop/shop/default/more.yaml", "b: 1\n");
        write("stop/mail/default/app.yaml", "a: 2\n");

        assertThat(exits(2, "apply stop stop"))
                .contains("only the other applications", "release the undone value of a");

        assertThat(ok("get stop/mail/app.yaml") + ok("get stop/shop/app.yaml")).isEqualTo("a: 2\na: 1\n");
        assertThat(ok("list stop/shop")).doesNotContain("more.yaml");
        ok("environment pull stop stop");
        assertThat(read("stop/shop/default/app.yaml")).isEqualTo("a: 1\n");
    }

    @Test
    void settingsFile_changesOnlyTheFilesThatItListsOrListed() throws Exception {
        write("listed/a.yaml", "a: 1\n");
        write("listed/b.yaml", "b: 1\n");
        ok("apply listed/shop listed");
        ok("file settings listed/shop/b.yaml --owner by-hand");

        write("listed/attune.json", "{\"files\": [{\"file\": \"a.yaml\", \"owner\": \"from-git\"}]}");
        ok("apply listed/shop listed");
        assertThat(ok("file settings listed/shop/a.yaml")).contains("from-git");
        write("listed/attune.json", "{\"files\": []}");
        ok("apply listed/shop listed");

        assertThat(ok("file settings listed/shop/a.yaml")).doesNotContain("from-git");
        assertThat(ok("file settings listed/shop/b.yaml")).contains("by-hand");
    }

    @Test
    void pull_writesOnlyTheEditedKeys_withoutTheValuesOfSecrets() throws Exception {
        write(
                "pull/app.yaml",
                "# Why.\r\ndb:\r\n  user: app1 # Who.\r\n  password: first-Passw0rd\r\nsize: 1\r\nold: 1\r\n");
        write("pull/run.env", "MODE=a\nTOKEN={secret}first\n");
        ok("apply pull/shop pull");
        ok("set pull/shop/app.yaml db.user=app2 db.password=second-Passw0rd");
        ok("set pull/shop/app.yaml api.token third --secret");
        ok("unset pull/shop/app.yaml old");
        put("pull/shop/run.env", "MODE=b\nTOKEN={secret}second\n");
        write("pull/app.yaml", read("pull/app.yaml").replace("size: 1", "# Not yet applied.\r\nsize: 2"));

        assertThat(ok("environment pull pull/shop pull")).contains("edited app.yaml", "db.user", "edited run.env");

        assertThat(read("pull/app.yaml"))
                .contains("# Why.\r\n", "user: app2 # Who.\r\n", "# Not yet applied.\r\nsize: 2\r\n", "{secret}")
                .doesNotContain("Passw0rd", "third", "sealed", "old:");
        assertThat(read("pull/run.env")).isEqualTo("MODE=b\nTOKEN={secret}\n");
        assertThat(ok("apply pull/shop pull")).doesNotContain(KEEPS, OVERWRITES);
        ok("apply pull/shop pull --check");
        assertThat(ok("get pull/shop/app.yaml db.password --reveal")).isEqualTo("second-Passw0rd\n");
    }

    @Test
    void renamedFile_isRefused_untilItHasTheEdits() throws Exception {
        write("moved/app.yaml", "a: 1\nb: 1\nc: 1\n");
        ok("apply moved/shop moved");
        ok("set moved/shop/app.yaml a 2");
        ok("set moved/shop/app.yaml b 2 --emergency -m outage");
        ok("apply moved/shop moved");
        Files.delete(directory.resolve("moved/app.yaml"));
        write("moved/shop.yml", "a: 1\nb: 1\nc: 3\n");

        assertThat(exits(2, "apply moved/shop moved --prune --undo-emergency b"))
                .contains("manual edit of a", "environment pull", "--self-heal");
        assertThat(exits(2, "apply moved/shop moved --prune --self-heal")).contains("--undo-emergency b");
        exits(10, "apply moved/shop moved --prune --check");
        ok("environment pull moved/shop moved");
        assertThat(ok("apply moved/shop moved --prune")).contains("1 new, 1 deleted");
        assertThat(ok("get moved/shop/shop.yml")).isEqualTo("a: 2\nb: 2\nc: 3\n");

        Files.move(directory.resolve("moved/shop.yml"), directory.resolve("moved/app.yaml"));
        assertThat(ok("apply moved/shop moved --prune")).doesNotContain("manual edit");
    }

    @Test
    void deletion_namesItsEdits_andStopsAtAnEmergencyValue() throws Exception {
        write("gone/stays.yaml", "a: 1\n");
        write("gone/app.yaml", "b: 1\nc: 1\n");
        ok("apply gone/shop gone");
        ok("set gone/shop/app.yaml b 2");
        ok("set gone/shop/app.yaml c 2 --emergency -m outage");
        Files.delete(directory.resolve("gone/app.yaml"));

        assertThat(ok("apply gone/shop gone")).doesNotContain(OVERWRITES);
        assertThat(exits(2, "apply gone/shop gone --prune")).contains("--undo-emergency c");
        assertThat(ok("apply gone/shop gone --prune --undo-emergency c")).contains(OVERWRITES + "b, c in");
    }

    @Test
    void otherSource_takesOverNoEdit_andNoFolderOfAnotherEnvironment() throws Exception {
        for (String each : List.of("north", "south", "copy"))
            write(each + "/shop/default/app.yaml", "a: " + each + "\n");
        ok("apply north north");
        ok("apply south south");
        assertThat(exits(1, "apply north south")).contains("environment south", "--source north-");
        ok("apply preview south");

        ok("set north/shop/app.yaml a fixed");
        assertThat(exits(2, "apply north copy")).contains("manual edit of a", "--self-heal");
        assertThat(ok("apply north copy --self-heal")).contains(OVERWRITES + "a in");
    }

    @Test
    void folderWithOverlays_isNoFolderOfOneApplication() throws Exception {
        write("layout/shop/default/app.yaml", "a: 1\n");

        assertThat(exits(2, "apply layout/shop layout/shop")).contains("overlay default");
    }

    @Test
    void pull_writesAContradictedEmergencyValue_andTheEditsBesideAnInvalidFile() throws Exception {
        write("clash/app.yaml", "a: 1\nb: 1\n");
        write("clash/more.yaml", "c: 1\n");
        ok("apply clash/shop clash");
        ok("set clash/shop/app.yaml a 2 --emergency -m outage");
        ok("set clash/shop/app.yaml b 2");
        write("clash/app.yaml", "a: 3\nb: 1\n");
        write("clash/more.yaml", "c: [\n");

        assertThat(exits(1, "environment pull clash/shop clash")).contains("edited app.yaml", "more.yaml");

        assertThat(read("clash/app.yaml")).isEqualTo("a: 2\nb: 2\n");
    }

    @Test
    void pull_followsTheLayoutOfASpringRepository() throws Exception {
        write("spring/application.yml", "shared: 1\n");
        write("spring/application-live.yml", "zone: 1\n");
        write("spring/accounts-live.yml", "# Production.\npool: 1\n");
        write("spring/accounts.yml", "name: a\n");
        write("spring/cards.yml", "name: c\n");
        ok("apply live spring --from spring");
        ok("set live/accounts/application-live.yml pool 2");
        ok("set live/cards/application-live.yml limit 3");

        ok("environment pull live spring --from spring");

        assertThat(read("spring/accounts-live.yml")).isEqualTo("# Production.\npool: 2\n");
        assertThat(read("spring/cards-live.yml")).isEqualTo("limit: 3\n");
        assertThat(read("spring/application-live.yml")).isEqualTo("zone: 1\n");
        assertThat(ok("apply live spring --from spring")).doesNotContain(KEEPS, OVERWRITES);
    }
}
