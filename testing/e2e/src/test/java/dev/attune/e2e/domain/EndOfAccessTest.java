package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Role;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Removes groups, people and applications, and checks that nothing acts on their authority afterwards. */
final class EndOfAccessTest extends SharedNodeFixture {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private InProcessCli issue(InProcessCli issuer, String arguments) {
        return new InProcessCli(
                directory,
                node.cli().endpoints(),
                ok(issuer, "token create " + arguments).lines().findFirst().orElseThrow());
    }

    private InProcessCli issue(String arguments) {
        return issue(node.cli(), arguments);
    }

    private static String refused(InProcessCli cli, String line) {
        return cli.refused("", line.split(" ", -1));
    }

    private String findId(String name) {
        return ok("token list")
                .lines()
                .filter(each -> each.split(" +", -1)[1].equals(name))
                .findFirst()
                .orElseThrow()
                .substring(0, 16);
    }

    private void store(Operation... writes) {
        new KeyspaceClient(node.keyspace()).run(new Operation.Txn(List.of(), List.of(writes), List.of()));
    }

    private String diagnose() {
        return node.cli().run("", "cluster", "doctor").text();
    }

    @Test
    void removedGroup_hasNoMembersWhenItsNameReturns() {
        put("crew/a/a.yaml", "a: 1\n");
        put("crew/b/a.yaml", "a: 1\n");
        ok("group put crew --grant crew/a/*:read");
        ok("group put others --grant crew/b/*:read");
        InProcessCli only = issue("crew-only --group crew");
        InProcessCli both = issue("crew-both --group crew --group others");
        ok("user create cora --group crew");
        assertThat(ok("group members crew")).contains("crew-only", "crew-both", "user cora");
        assertThat(ok("group members others")).contains("crew-both").doesNotContain("crew-only");

        ok("group remove crew");
        ok("group put crew --grant crew/a/*:read,read-secret");

        assertThat(ok("group members crew")).doesNotContain("crew-", "cora");
        refused(only, "get crew/a/a.yaml");
        refused(both, "get crew/a/a.yaml");
        ok(both, "get crew/b/a.yaml");
        assertThat(ok("token list")).containsPattern("crew-only +scoped");
        ok("token update " + findId("crew-only") + " --group crew");
        ok(only, "get crew/a/a.yaml");
    }

    @Test
    void membersThatAnEarlierVersionLeft_doNotJoinANewGroupUnasked() {
        put("stale/a/a.yaml", "a: 1\n");
        InProcessCli member = issue("stale-member --group stale");
        ok("group put stale --grant stale/a/*:read");
        ok(member, "get stale/a/a.yaml");
        store(
                Operation.Delete.of(Scope.groupKey("stale")),
                new Audit(Clock.systemUTC()).record("old", "group.remove", "stale", ""));

        assertThat(exits(1, "group put stale --grant stale/a/*:read"))
                .contains("stale-member", "group remove stale", "--accept-warning name-reused");
        ok("group put stale --grant stale/a/*:read --accept-warning name-reused");
        ok(member, "get stale/a/a.yaml");

        store(Operation.Delete.of(Scope.groupKey("stale")));
        ok("group remove stale");
        ok("group put stale --grant stale/a/*:read");
        refused(member, "get stale/a/a.yaml");
    }

    @Test
    void deletedName_isRefusedUntilItIsErasedWithItsGrants() throws IOException {
        put("twice/reports/a.yaml", "password: '{secret}old'\n");
        put("twice/other/a.yaml", "a: 1\n");
        InProcessCli old = issue("old-reports --grant twice/reports/*:read,read-secret --grant twice/other/*:read");
        InProcessCli delegated = issue("reports/main --days 9 --grant twice/reports/*:read");
        InProcessCli team = issue("new-team --grant twice/*/*:admin");
        ok("application delete twice/reports --with-files");
        write("twice/reports/default/b.yaml", "b: 1\n");

        for (String line : List.of(
                "put twice/reports/b.yaml --text {}",
                "application create twice/reports",
                "application rename twice/other reports",
                "apply twice twice",
                "release twice --put reports/b.yaml=twice/reports/default/b.yaml --strategy atomic",
                "change create twice --put reports/b.yaml=twice/reports/default/b.yaml"))
            assertThat(refused(team, line)).as(line).contains("application erase twice/reports", "name-reused");
        exits(1, "put twice/reports/b.yaml --text {}");

        assertThat(ok("application erase twice/reports --dry-run")).contains("old-reports: twice/reports/*");
        ok(old, "history twice/reports");
        ok("application erase twice/reports --yes");
        assertThat(ok("put twice/reports/b.yaml --text {}")).doesNotContain("warning");
        refused(old, "get twice/reports/b.yaml");
        ok(old, "get twice/other/a.yaml");
        assertThat(refused(delegated, "list")).contains("revoked");
    }

    @Test
    void deletedEnvironment_isRefusedForANewApplicationToo() {
        put("former/a/a.yaml", "a: 1\n");
        InProcessCli old = issue("former-reader --grant former/*/*:read");
        ok("environment delete former --with-files");

        assertThat(exits(1, "put former/b/a.yaml --text {}")).contains("environment erase former");
        exits(1, "environment create former");
        ok("environment erase former --yes");
        ok("put former/b/a.yaml --text {}");
        refused(old, "get former/b/a.yaml");
    }

    @Test
    void everydayWork_needsNoOption() throws IOException {
        put("daily/a/a.yaml", "a: 1\n");
        ok("file delete daily/a/a.yaml");
        put("daily/a/a.yaml", "a: 2\n");
        ok("application delete daily/a --with-files");
        ok("rollback daily/a/a.yaml");
        ok("file delete daily/a/a.yaml");
        put("daily/a/a.yaml", "a: 3\n");
        ok("application delete daily/a --with-files");
        ok("put daily/a/a.yaml --text {} --accept-warning name-reused");
        ok("application create daily/empty");
        ok("application delete daily/empty");
        ok("application create daily/empty");

        write("preview/a/default/a.yaml", "a: 1\n");
        for (InProcessCli pipeline : List.of(issue("previews --grant preview/*/*:admin"), node.cli())) {
            ok(pipeline, "apply preview preview");
            ok(pipeline, "environment delete preview --with-files");
            assertThat(ok(pipeline, "apply preview preview")).doesNotContain("warning");
        }
    }

    /** Submits a change as the pipeline {@code ENV-ci}, runs a step, approves the change, and returns whether it is released. */
    private boolean isReleasedAfter(String environment, Runnable step) throws IOException {
        put(environment + "/a/a.yaml", "a: 1\n");
        ok("environment settings " + environment + " --approvals 1");
        ok("group put " + environment + " --grant " + environment + "/*/*:read,edit,release");
        write(environment + "/a/default/b.yaml", "b: 1\n");
        ok(issue(environment + "-ci --group " + environment), "apply " + environment + " " + environment);
        String change = environment + " " + changes(environment, "REVIEW").get(0);
        step.run();
        InProcessCli approver = issue(environment + "-approver --grant " + environment + "/*/*:read,approve");
        ok(approver, "change show " + change);
        ok(approver, "change approve " + change);
        if (changes(environment, "APPROVED").isEmpty()) return true;
        assertThat(ok("change show " + change)).contains(environment + "-ci may no longer release");
        ok("change release " + change);
        return false;
    }

    @Test
    void pendingChange_waitsIfItsSubmitterWasRemoved() throws IOException {
        assertThat(isReleasedAfter("revoked", () -> ok("token revoke " + findId("revoked-ci"))))
                .isFalse();
        assertThat(isReleasedAfter("narrowed", () -> ok("group put narrowed --grant narrowed/*/*:read,edit")))
                .isFalse();
        assertThat(isReleasedAfter("namesake", () -> {
                    ok("user revoke namesake-ci");
                    issue("namesake-ci --group namesake");
                }))
                .isFalse();
    }

    @Test
    void pendingChange_isReleasedAfterARotation() throws IOException {
        assertThat(isReleasedAfter("rotated", () -> {
                    String old = findId("rotated-ci");
                    issue("rotated-ci --group rotated");
                    ok("token revoke " + old);
                }))
                .isTrue();
    }

    @Test
    void schedule_ofARemovedPerson_isNotReleased() {
        put("timed/a/a.yaml", "a: 1\n");
        InProcessCli tim = issue("tim --role publisher");
        ok(tim, "change create timed --set a/a.yaml:a=2 --submit --at 2100-01-01");
        String id = changes("timed", "APPROVED").get(0);
        assertThat(diagnose()).doesNotContain(id);

        ok("user revoke tim");
        assertThat(diagnose()).contains("tim may no longer release", "change schedule timed " + id);
        ok("change schedule timed " + id + " --at 2100-01-01");
        assertThat(diagnose()).doesNotContain(id);

        InProcessCli tom = issue("tom --role publisher");
        ok(tom, "change schedule timed " + id + " --at now+8s");
        ok("user revoke tom");
        await().pollInterval(Duration.ofMillis(500))
                .atMost(TIMEOUT)
                .until(() -> ok("change show timed " + id).contains("tom may no longer release"));
        assertThat(ok("get timed/a/a.yaml")).contains("a: 1");
    }

    @Test
    void revoke_endsOwnAccess_andFailsUntilEachCreatedTokenIsDecided() {
        InProcessCli ann = issue("ann --role admin");
        InProcessCli laptop = issue(ann, "ann-laptop --role admin");
        InProcessCli service = issue(ann, "ann-service --role reader");
        ok(ann, "user create ann-spare --role admin");

        assertThat(exits(1, "user revoke ann"))
                .contains("ann-laptop", "ann-service", "token keep", "--revoke-tokens", "created the user ann-spare");
        refused(ann, "list");
        ok(service, "list");
        assertThat(exits(1, "cluster doctor")).contains("ann-laptop", "ann-service");

        InProcessCli heir = issue("heir --role admin");
        ok(heir, "token keep " + findId("ann-service"));
        assertThat(exits(1, "user revoke ann")).contains("ann-laptop").doesNotContain("ann-service");
        issue(laptop, "ann-hidden --role admin");
        ok("token revoke " + findId("ann-laptop"));
        assertThat(exits(1, "user revoke ann")).contains("ann-hidden");
        ok("user revoke ann --revoke-tokens");
        ok("user revoke ann");
        exits(3, "user revoke anm");
        ok(service, "list");
        assertThat(diagnose()).doesNotContain("ann-");

        assertThat(exits(1, "user revoke heir")).contains("ann-service");
        ok("user revoke heir --revoke-tokens");
        refused(service, "list");
    }

    @Test
    void revokeTokens_sparesTheCallersOwn() {
        InProcessCli deputy = issue(issue("chief --role admin"), "deputy --role admin");

        assertThat(refused(deputy, "user revoke chief --revoke-tokens")).contains("token keep");
        ok(deputy, "token keep " + findId("deputy"));
        ok(deputy, "user revoke chief");
    }

    @Test
    void deletedUser_leavesUndecidedTheTokensOfAnEarlierVersion() {
        ok("user create olga --role admin");
        TokenRecord old = TokenService.record(TokenService.generate(new SecureRandom()), "legacy", Role.READER, 1, 0);
        store(
                Operation.Put.of(old.key(), old.value()),
                new Audit(Clock.systemUTC()).record("olga", "token.create", old.id() + " legacy", "reader"));

        assertThat(ok("user delete olga")).contains("attune user revoke olga");
        assertThat(diagnose()).contains("legacy");
        ok("user revoke olga --revoke-tokens");
        assertThat(ok("token list")).doesNotContain("legacy");
    }
}
