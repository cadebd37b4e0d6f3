package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write that one broken instance stops says so, and names an option that gets it through. */
final class BlockedRepairTest extends VotingFixture {
    @ParameterizedTest
    @ValueSource(
            strings = {"set FILE size 1", "set FILE size 1 --emergency -m outage", "apply ENV/orders source --wait"})
    void oneRejection_namesAWayOutThatWorks(String template) throws Exception {
        write("source/app.properties", "size=1\n");
        put(file, "size=0\n");
        if (template.contains("--emergency")) ok("environment settings " + environment + " --approvals 1");
        Config healthy = connectTwo();
        connect("i3", new FullDisk());
        String command = template.replace("FILE", file).replace("ENV", environment);

        assertThat(exits(1, command))
                .contains("orders/i3 rejected the release: disk is full. 2 of 3 accepted it.", "--strategy immediate");
        ok(command + " --strategy immediate");

        await().until(() -> healthy.getString("size", "").equals("1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --emergency -m outage"})
    void oneRejection_stopsNoRollback(String options) {
        put(file, "size=0\n");
        Config healthy = connectTwo();
        connect("i3", new FullDisk());

        assertThat(ok("rollback " + file + " -y" + options))
                .contains("applied on 2 of 3", "orders/i3 rejected the release: disk is full");

        assertThat(healthy.getString("size", "")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set FILE size 9", "apply ENV/orders source --wait"})
    void oneFailure_namesAWayOutThatWorks(String template) throws Exception {
        write("source/app.properties", "size=9\n");
        unblocked.countDown();
        Config healthy = connectTwo();
        connect("i3", new SlowApplier());
        String command = template.replace("FILE", file).replace("ENV", environment);

        String failure = exits(1, command);
        assertThat(failure).contains("was undone", "2 of 3 applied it.", "--strategy immediate");
        ok(command + " --strategy immediate"
                + (failure.contains("--undo-rollback KEY") ? " --undo-rollback size" : ""));

        await().until(() -> healthy.getString("size", "").equals("9"));
    }

    @Test
    void rollbackAfterARefusedWrite_namesACommandThatWorks_andReportsTheRejection() {
        put(file, "size=0\n");
        connectTwo();
        connect("i3", new FullDisk());
        exits(1, "set " + file + " size 1");

        String advised = exits(1, "rollback " + file + " -y").replaceAll("(?s).*?run 'attune ([^']*)'.*", "$1");

        assertThat(exits(0, advised + " -y --strategy immediate"))
                .contains("undone in 1 file", "rejected or failed on 1 of 3 instances", "disk is full");
    }

    @Test
    void rejectionByMost_advisesNothing() {
        connect("i1", new Pool());
        connect("i2", new FullDisk());
        connect("i3", new FullDisk());

        assertThat(exits(1, "set " + file + " size 2"))
                .contains("1 of 3 accepted it.")
                .doesNotContain("immediate");
        assertThat(exits(1, "set " + file + " size bad")).doesNotContain("accepted", "immediate");
    }

    @Test
    void canaryRule_isReleasedWithForce() throws Exception {
        write("canary.properties", "size=2\n");
        ok("canary set " + file + " one --label zone=none -f canary.properties");
        connectTwo();
        connect("i3", new FullDisk());

        assertThat(exits(1, "canary release " + file + " one")).contains("or use --force");
        ok("canary release " + file + " one --force");
    }

    @Test
    void approvedChange_isNotSentToAnotherStrategy() throws Exception {
        ok("environment settings " + environment + " --approvals 1");
        ok("set " + file + " size 2 --submit");
        String id = changes(environment, "REVIEW").get(0);
        ok(node.as("reviewer", "publisher"), "change approve " + environment + " " + id);
        connectTwo();
        connect("i3", new FullDisk());

        assertThat(exits(1, "change release " + environment + " " + id))
                .contains("2 of 3 accepted it.", "stop the instances that fail.")
                .doesNotContain("immediate");
    }

    private Config connectTwo() {
        connect("i1", new Pool());
        return connect("i2", new Pool());
    }

    private static final class FullDisk extends Pool {
        @Override
        public Optional<String> prepare(ConfigChange change) {
            return Optional.of("disk is full");
        }
    }
}
