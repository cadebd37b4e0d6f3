package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rollbacks that name only a file or a time, and the retries of a pipeline. */
final class RollbackScopeTest extends VotingFixture {
    @Test
    void rollbackOfAFile_neverEmptiesAnotherApplication() throws Exception {
        applyToBoth(1);

        String refusal = exits(1, "rollback " + fileOf("a"));

        assertThat(refusal).contains("delete every file of b");
        assertThat(ok("get " + fileOf("a")) + ok("get " + fileOf("b"))).isEqualTo("size=1\nsize=1\n");
        assertThat(ok(findAdvice(refusal, " --write"))).contains("undone in 2 files");
    }

    @Test
    void writeOfTwoApplications_isNotUndoneByItsFile() throws Exception {
        applyToBoth(1);
        applyToBoth(2);
        assertThat(exits(1, "rollback " + fileOf("a") + " --dry-run")).contains("also changed b");

        ok(findAdvice(exits(1, "rollback " + fileOf("a")), "/a/"));

        assertThat(ok("get " + fileOf("a")) + ok("get " + fileOf("b"))).isEqualTo("size=1\nsize=2\n");
    }

    @Test
    void teamThatMayNotReadTheWholeWrite_learnsHowToRollBackItsFile() throws Exception {
        applyToBoth(1);
        applyToBoth(2);
        ok("token create team --role scoped --grant " + environment + "/a/*:read,edit,rollback --to team.token");
        String asTeam = " --token-file " + directory.resolve("team.token");

        String refusal = exits(1, "rollback " + fileOf("a") + asTeam);

        assertThat(refusal).contains("files that you may not read").doesNotContain("/b/");
        ok(findAdvice(refusal, "/a/") + asTeam);
        assertThat(ok("get " + fileOf("a"))).isEqualTo("size=1\n");
    }

    @Test
    void onlyFileOfAnApplication_isNotDeleted() {
        put(fileOf("a"), "size=1\n");
        assertThat(exits(1, "rollback " + fileOf("a"))).contains("delete every file of a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterAnAbort_theGoodWriteStays(boolean writtenMeanwhile) {
        ok("set " + file + " log info");
        stage("release " + environment + " --set orders/app.properties:size=2");
        if (writtenMeanwhile) ok("set " + file + " log debug");
        abort();

        String refusal = exits(1, "rollback " + file);

        assertThat(refusal).contains("nothing to undo");
        assertThat(ok(findAdvice(refusal, " --write"))).contains(writtenMeanwhile ? "debug -> info" : "log: info ->");
    }

    @Test
    void refusedWrite_isNotSkipped() {
        ok("set " + file + " size 2");
        connect("i1", new Pool());
        exits(1, "set " + file + " size many");
        assertThat(exits(1, "rollback " + file)).contains("was refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app.properties", "new.properties"})
    void secondRollback_isRefused(String name) {
        String target = environment + "/orders/" + name;
        put(target, "size=2\n");
        ok("rollback " + target);
        assertThat(exits(1, "rollback " + target)).contains("was itself an undo");
    }

    @Test
    void rollbackToATime_restoresASecretThatWasWrittenWithAnotherKey_onRequest() throws Exception {
        put(file, "db.timeout=1\ndb.password={secret}old\n");
        String time = IncidentTest.markTime();
        put(file, "db.timeout=2\ndb.password={secret}new\n");

        assertThat(ok("rollback " + environment + time + " --secrets")).contains("changes a secret");
        assertThat(ok("get " + file + " db.password --reveal").strip()).isEqualTo("old");
        assertThat(ok("get " + file + " db.timeout").strip()).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"checked", "atomic"})
    void pipeline_doesNotRetryAfterAFailedInstance(String strategy) throws Exception {
        AtomicBoolean failed = new AtomicBoolean();
        connect("i1", new Pool() {
            @Override
            public void apply(ConfigChange change) {
                if (!failed.getAndSet(true)) throw new IllegalStateException("busy");
            }
        });
        String job = prepareJob() + " --wait --strategy " + strategy;
        node.refused("", job.split(" "));

        assertThat(exits(2, job)).contains("the stopped value of size");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @Test
    void pipeline_doesNotRetryAfterAnAbort() throws Exception {
        String job = prepareJob();
        stage(job);
        abort();

        assertThat(exits(2, job)).contains("the stopped value of size");
    }

    private String prepareJob() throws Exception {
        write(environment + "/orders/default/app.properties", "size=2\n");
        return "apply " + environment + " " + environment;
    }

    private void stage(String command) {
        List<Config> fleet = List.of(connect("i1", new Pool()), connect("i2", new Pool()));
        ok(command + " --strategy staged --stage 1:3600");
        await().atMost(Duration.ofMinutes(1)).until(() -> fleet.stream().anyMatch(each -> each.getInt("size", 0) == 2));
    }

    private void abort() {
        ok("rollout abort " + environment + " 1");
        exits(9, "rollout watch " + environment + " 1");
    }

    private void applyToBoth(int size) throws Exception {
        for (String each : List.of("a", "b"))
            write(environment + "/" + each + "/default/app.properties", "size=" + size + "\n");
        ok("apply " + environment + " " + environment);
    }

    private String fileOf(String application) {
        return environment + "/" + application + "/app.properties";
    }

    /** Returns the suggested command that continues in this way after the environment. */
    private String findAdvice(String refusal, String continuation) {
        return refusal.substring(refusal.indexOf("rollback " + environment + continuation))
                .split("'", 2)[0];
    }
}
