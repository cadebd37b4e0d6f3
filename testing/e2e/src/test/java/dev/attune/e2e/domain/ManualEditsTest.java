package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** {@code apply} names the manual edits that it overwrites. */
final class ManualEditsTest extends SharedNodeFixture {
    private static final String NOTE = "Overwrites the manual edit of ";

    @Test
    void hotFix_isNamedInThePlanTheCommentAndTheHistory_andFailsNoJob() throws Exception {
        write("fix/shop/default/app.yaml", "captcha: true\nsize: 1\n");
        ok("apply fix fix");
        ok(node.as("alice", "publisher"), "set fix/shop/app.yaml captcha false -m outage");
        ok("set fix/shop/app.yaml size 2");
        write("fix/shop/default/app.yaml", "captcha: true\nsize: 2\nother: 1\n");

        String plan = ok("apply fix fix --dry-run --fail-on-warning --accept-warning no-vote --markdown fix.md");

        String note = NOTE + "captcha in shop/default/app.yaml, written by alice at ";
        assertThat(plan).containsOnlyOnce(NOTE).contains(note, ": \"outage\"");
        assertThat(Files.readString(directory.resolve("fix.md"))).contains(NOTE, "alice", "outage");
        assertThat(ok("apply fix fix")).contains(note);
        assertThat(ok("history fix/shop")).contains(note);

        write("fix/shop/default/app.yaml", "captcha: false\nsize: 3\n");
        assertThat(ok("apply fix fix")).doesNotContain(NOTE);
    }

    @Test
    void adoptedContent_isNoManualEdit_butALaterDeletionOfAKeyIs() throws Exception {
        put("adopt/shop/app.yaml", "a: 1\nb: 1\n");
        ok("set adopt/shop/app.yaml a 2");
        write("adopt/shop/default/app.yaml", "a: 2\nb: 1\n");
        ok("apply adopt adopt");
        put("adopt/shop/app.yaml", "a: 2\n");
        write("adopt/shop/default/app.yaml", "a: 3\nb: 1\n");

        assertThat(ok("apply adopt adopt --dry-run")).containsOnlyOnce(NOTE).contains(NOTE + "b in");
    }

    @Test
    void approvedManualEdit_isStillNamed_afterTheSourceHasReplacedItsWaitingChange() throws Exception {
        InProcessCli author = node.as("author", "publisher");
        write("review/shop/default/app.yaml", "a: 1\nb: 1\n");
        ok(author, "apply review review");
        ok("environment settings review --approvals 1");
        ok(author, "set review/shop/app.yaml a 2 --submit -m urgent");
        String id = changes("review", "REVIEW").get(0);
        ok("change approve review " + id);
        ok("change release review " + id);

        for (int b = 2; b < 5; b++) {
            write("review/shop/default/app.yaml", "a: 1\nb: " + b + "\n");
            assertThat(ok(author, "apply review review")).containsOnlyOnce(NOTE).contains(NOTE + "a in", "urgent");
        }
    }

    @Test
    void hotFixThatARollbackHasRestored_isNamedAgain() throws Exception {
        write("back/shop/default/app.yaml", "a: 1\nb: 1\n");
        ok("apply back back");
        ok("set back/shop/app.yaml a 2 -m urgent");
        ok("set back/shop/app.yaml a 3 -m mistake");
        ok("rollback back/shop/app.yaml --yes");

        assertThat(ok("apply back back --dry-run")).containsOnlyOnce(NOTE).contains("urgent");
    }
}
