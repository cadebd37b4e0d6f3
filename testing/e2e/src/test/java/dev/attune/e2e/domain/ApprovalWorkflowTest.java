package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        assertThat(ok("change show canary " + set)).contains("canary rule east: 10%", "zone=east", "+size: 9");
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
    void canaryRequests_surviveWritesOfOtherKeys() throws Exception {
        InProcessCli author = prepare("busy");
        write("busy.yaml", "size: 9\nname: x\n");
        String set = approve(author, "busy", "canary set busy/a/app.yaml east -f busy.yaml --percent 10 --submit");
        ok("set busy/a/app.yaml name y --emergency -m outage");
        assertThat(ok("change show busy " + set)).doesNotContain("conflict");
        ok("change release busy " + set);

        String all = approve(author, "busy", "canary release busy/a/app.yaml east --submit");
        ok("set busy/a/app.yaml log debug --emergency -m outage");
        assertThat(ok("change show busy " + all)).doesNotContain("conflict");
        ok("change release busy " + all);
        assertThat(ok("get busy/a/app.yaml")).isEqualTo("size: 9\nname: y\nlog: debug\n");
    }

    @ParameterizedTest
    @CsvSource({
        "value,   canary set ENV/a/app.yaml east -f value.yaml",
        "more,    canary set ENV/a/app.yaml east -f more.yaml",
        "fewer,   canary set ENV/a/app.yaml east -f fewer.yaml",
        "written, set ENV/a/app.yaml size 3",
        "dropped, canary drop ENV/a/app.yaml east"
    })
    void requestToReleaseACanary_isOutdated_onceItsValuesHaveChanged(String environment, String meanwhile)
            throws Exception {
        InProcessCli author = prepare(environment);
        write("first.yaml", "size: 9\nname: z\n");
        write("value.yaml", "size: 8\nname: z\n");
        write("more.yaml", "size: 9\nname: z\nlog: debug\n");
        write("fewer.yaml", "size: 9\nname: x\n");
        String rule = environment + "/a/app.yaml east";
        ok("change release " + environment + " "
                + approve(author, environment, "canary set " + rule + " -f first.yaml --percent 10 --submit"));
        String all = environment + " " + approve(author, environment, "canary release " + rule + " --submit");

        ok("environment settings " + environment + " --approvals 0");
        ok(meanwhile.replace("ENV", environment));

        assertThat(ok("change show " + all)).contains("conflict: ");
        assertThat(ok("change list " + environment + " -o json")).containsPattern("\"outdated\" ?: ?true");
        author.refused("", ("change release " + all).split(" ", -1));
        assertThat(ok("get " + environment + "/a/app.yaml")).contains("name: x");
    }

    @ParameterizedTest
    @CsvSource({
        "lowered,  canary set ENV/a/app.yaml east --percent 1",
        "repaired, canary set ENV/a/app.yaml east -f repair.yaml --percent 10",
        "stopped,  canary drop ENV/a/app.yaml east"
    })
    void requestToWidenACanary_doesNotUndoALaterChangeOfItsRule(String environment, String meanwhile) throws Exception {
        InProcessCli author = prepare(environment);
        write("harm.yaml", "size: 9\nname: x\n");
        write("repair.yaml", "size: 2\nname: x\n");
        String file = environment + "/a/app.yaml";
        String set = "canary set " + file + " east --submit --percent ";
        ok("change release " + environment + " " + approve(author, environment, set + "10 -f harm.yaml"));
        String wider = environment + " " + approve(author, environment, set + "100");
        ok("environment settings " + environment + " --approvals 0");
        ok("set " + file + " name y");
        assertThat(ok("change show " + wider)).doesNotContain("conflict");

        ok(meanwhile.replace("ENV", environment));
        String rules = ok("canary list " + file);

        assertThat(ok("change show " + wider)).contains("conflict: ");
        assertThat(exits(4, "change release " + wider)).contains("east was modified");
        assertThat(ok("canary list " + file)).isEqualTo(rules);
    }

    @Test
    void requestForAnExistingCanary_showsWhatChangesForItsInstances() throws Exception {
        InProcessCli author = prepare("edited");
        write("before.yaml", "size: 9\nname: z\n");
        write("after.yaml", "size: 8\nname: x\n");
        String set = "canary set edited/a/app.yaml east --percent 10 --submit -f ";
        String first = approve(author, "edited", set + "before.yaml");
        assertThat(ok("change show edited " + first)).doesNotContain("current values");
        ok("change release edited " + first);
        String second = approve(author, "edited", set + "after.yaml");
        ok("set edited/a/app.yaml log debug --emergency -m outage");

        assertThat(ok("change show edited " + second))
                .contains("current values of the rule", "size: 9 -> 8", "name: z -> x")
                .doesNotContain("debug");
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

    @Test
    void withdrawnRequest_cannotBeApprovedByWhoeverSubmitsItAgain() throws Exception {
        InProcessCli author = prepare("again");
        String id = ok(author, "change create again --submit --set a/app.yaml:size=2")
                .split(" ", -1)[1];
        ok(author, "change reopen again " + id);

        ok("change submit again " + id);

        ok("change show again " + id);
        assertThat(node.cli().refused("", "change", "approve", "again", id)).contains("The submitter");
        assertThat(author.refused("", "change", "approve", "again", id)).contains("may not approve");
        exits(1, "change release again " + id);
        ok(node.as("again-third", "publisher"), "change approve again " + id);
        ok("change release again " + id);
    }

    @Test
    void withdrawnRequestOfASource_cannotBeApprovedByWhoeverAppliesItAgain() throws Exception {
        InProcessCli author = prepare("source");
        write("source/app.yaml", "size: 1\nname: x\nmore: 1\n");
        ok(author, "apply source/a source");
        String id = changes("source", "REVIEW").get(0);
        ok(author, "change reopen source " + id);

        ok("apply source/a source");

        assertThat(changes("source", "REVIEW")).containsExactly(id);
        assertThat(node.cli().refused("", "change", "approve", "source", id)).contains("The submitter");
    }

    @Test
    void requestThatItsAuthorSubmitsAgain_canBeApprovedByWhoeverWithdrewIt() throws Exception {
        InProcessCli author = prepare("own");
        String id = approve(author, "own", "change create own --submit --set a/app.yaml:size=2");
        ok("change reopen own " + id);

        ok(author, "change submit own " + id);

        ok("change approve own " + id);
    }

    @Test
    void endedFreezes_makeRoomForANewOne() throws Exception {
        ok("environment create thawed");
        String ended = IntStream.range(1900, 1963)
                .mapToObj(year ->
                        "{\"from\": \"%1$s-01-01T00:00:00Z\", \"to\": \"%1$s-01-02T00:00:00Z\"}".formatted(year))
                .collect(Collectors.joining(","));
        RestClient.of(node.cli().endpoints())
                .withToken(node.cli().token())
                .call(
                        "PUT",
                        "/api/v1/envs/thawed/settings",
                        "{\"freezes\": [" + ended
                                + ", {\"from\": \"2020-01-01T00:00:00Z\", \"to\": \"2998-01-01T00:00:00Z\"}]}");

        assertThat(ok("environment settings thawed --freeze 2999-12-24T00:00:00Z..2999-12-27T00:00:00Z -o json"))
                .contains("2998-01-01", "2999-12-24")
                .doesNotContain("1962-");
    }

    @Test
    void reasonWithoutAFreeze_isRefused() {
        ok("environment create reason");

        for (String more : List.of("", " --thaw", " --approvals 1"))
            assertThat(exits(2, "environment settings reason --reason New" + more))
                    .contains("--reason needs --freeze");
    }

    private InProcessCli prepare(String environment) throws IOException {
        put(environment + "/a/app.yaml", "size: 1\nname: x\n");
        ok("environment settings " + environment + " --approvals 1");
        return node.as(environment + "-author", "publisher");
    }

    private String approve(InProcessCli author, String environment, String line) {
        String id = ok(author, line).split(" ", -1)[1];
        ok("change approve " + environment + " " + id);
        return id;
    }
}
