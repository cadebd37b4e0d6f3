package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Change requests in an environment with approvals, at the command line. */
final class ApprovalWorkflowTest extends SharedNodeFixture {
    @Test
    void approvedChange_survivesAReleaseOfOtherKeys() throws Exception {
        InProcessCli author = prepare("merge");
        String size = approve(author, "merge", "change create merge --submit --set a/app.yaml:size=2");
        String name = approve(author, "merge", "change create merge --submit --set a/app.yaml:name=y");
        String again = approve(author, "merge", "change create merge --submit --set a/app.yaml:size=3");

        ok("change release merge " + size);
        assertThat(ok("change show merge " + name)).doesNotContain("conflict");
        ok("change release merge " + name + " --wait");
        assertThat(ok("change show merge " + again)).contains("conflict: merge/a/default/app.yaml");
        exits(4, "change release merge " + again);

        assertThat(ok("get merge/a/app.yaml")).isEqualTo("size: 2\nname: y\n");
        ok("change rollback merge " + name);
        assertThat(ok("get merge/a/app.yaml")).isEqualTo("size: 2\nname: x\n");
        assertThat(exits(4, "change rollback merge " + name)).contains("a later write has changed name");
        assertThat(exits(1, "change rollback merge " + size)).contains("undoes more than the last release");
    }

    @Test
    void approval_coversTheStrategyAndTheTime() throws Exception {
        InProcessCli author = prepare("plan");
        String staged = approve(
                author, "plan", "change create plan --submit --set a/app.yaml:size=2 --strategy staged --stage 1:0");
        String later = approve(
                author, "plan", "change create plan --submit --set a/app.yaml:name=y --at 2999-01-01T00:00:00Z");

        assertThat(exits(1, "change release plan " + staged + " --strategy immediate"))
                .contains("attune change reopen plan " + staged);
        exits(1, "change release plan " + staged + " --strategy staged --stage 100%:0");
        ok("change schedule plan " + later);
        for (String step :
                List.of("release plan ID", "release plan ID --wait", "schedule plan ID --at 2020-01-01T00:00:00Z"))
            assertThat(exits(1, "change " + step.replace("ID", later))).contains("was approved for 2999");
        assertThat(ok("get plan/a/app.yaml")).isEqualTo("size: 1\nname: x\n");

        ok("change release plan " + staged + " --strategy staged --wait");
        ok("change release plan " + later + " --emergency -m outage");
        assertThat(ok("get plan/a/app.yaml")).isEqualTo("size: 2\nname: y\n");
    }

    @Test
    void canaryRule_isSetWidenedAndReleasedByChanges() throws Exception {
        InProcessCli author = prepare("canary");
        write("canary.yaml", "size: 9\n");
        assertThat(exits(1, "canary set canary/a/app.yaml east -f canary.yaml"))
                .contains("attune canary set ", " SAME_OPTIONS --submit");

        String set = approve(
                author,
                "canary",
                "canary set canary/a/app.yaml east -f canary.yaml --percent 10 --label zone=east --submit");
        assertThat(ok("change show canary " + set)).contains("canary rule east: only 10%", "zone=east", "+size: 9");
        exits(2, "change release canary " + set + " --strategy atomic");
        ok("change release canary " + set);
        ok("change release canary "
                + approve(author, "canary", "canary set canary/a/app.yaml east --percent 50 --submit"));
        assertThat(ok("canary list canary/a/app.yaml")).contains("east", "50");
        assertThat(ok("get canary/a/app.yaml")).contains("size: 1");

        String all = approve(author, "canary", "canary release canary/a/app.yaml east --submit");
        ok("change release canary " + all);
        assertThat(ok("get canary/a/app.yaml")).isEqualTo("size: 9\n");
        assertThat(ok("canary list canary/a/app.yaml")).doesNotContain("east");
        ok("change rollback canary " + all);
        assertThat(ok("get canary/a/app.yaml")).contains("size: 1");
    }

    @Test
    void unapprovedChange_isReleasedInAnEmergency_onlyWithThePermission() throws Exception {
        InProcessCli author = prepare("night");
        ok(author, "change create night --submit --set a/app.yaml:size=2");
        String release = "change release night " + changes("night", "REVIEW").get(0) + " --emergency";

        assertThat(author.refused("", (release + " -m outage").split(" ", -1))).contains("needed: emergency");
        assertThat(exits(2, release)).contains("needs a reason");
        assertThat(ok(release + " -m outage")).contains(" is released");
        assertThat(ok("audit list --target night/a")).contains("file.emergency", "outage");
    }

    private InProcessCli prepare(String environment) throws IOException {
        put(environment + "/a/app.yaml", "size: 1\nname: x\n");
        ok("settings env " + environment + " --approvals 1");
        return node.as(environment + "-author", "publisher");
    }

    private String approve(InProcessCli author, String environment, String line) {
        String id = ok(author, line).split(" ", -1)[1];
        ok("change approve " + environment + " " + id);
        return id;
    }
}
