package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.Needs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each job has a clone of its own, as on a CI service. */
@Needs("git")
final class OlderCommitTest extends SharedNodeFixture {
    private static final String FILE = "orders/default/app.yaml";

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void repeatedJob_undoesNoLaterCommit_butAResetBranchIsFollowed(int depth) throws Exception {
        String name = "depth" + depth;
        String job = "apply " + name + " " + name + "-";
        GitRepository origin = GitRepository.create(directory.resolve(name));
        for (int size = 1; size <= 3; size++) {
            origin.commit("author", FILE, "size: " + size + "\n");
            origin.cloneTo(directory.resolve(name + "-" + size), depth);
            ok(job + size);
        }

        assertThat(exits(1, job + 1)).contains("is older than commit", "--allow-older");
        exits(1, job + "2 --dry-run");
        exits(10, job + "2 --check");
        assertThat(ok(job + 3)).contains("No changes");
        assertThat(ok(job + "2 --allow-older")).contains("+size: 2");
        ok(job + 3);

        origin.run("author", "reset", "--hard", "HEAD~2");
        assertThat(ok(job + 1)).contains("+size: 1").doesNotContain("older");
    }

    @Test
    void olderCommit_isNoCorrectionOfAStoppedValue() throws Exception {
        GitRepository local = GitRepository.create(directory.resolve("stopped"));
        local.commit("author", FILE, "size: 1\n");
        ok("apply stopped stopped");
        local.commit("author", FILE, "size: 99\n");
        ok("apply stopped stopped --strategy staged --stage 1:3600");
        ok("rollout abort stopped 1");

        local.run("author", "checkout", "HEAD~1");
        ok("apply stopped stopped --allow-older");
        local.run("author", "checkout", "main");

        assertThat(exits(2, "apply stopped stopped")).contains("stopped value of size");
    }

    @Test
    void fullCloneThatLacksTheLastMerge_isRefused() throws Exception {
        GitRepository local = GitRepository.create(directory.resolve("lacks"));
        local.commit("author", FILE, "size: 1\n");
        local.commit("author", FILE, "size: 2\n");
        ok("apply lacks lacks");
        local.run("author", "checkout", "-b", "side", "HEAD~1");
        local.commit("author", "orders/default/other.yaml", "a: 1\n");

        assertThat(exits(1, "apply lacks lacks")).contains("lacks commit", "--allow-older");

        local.run("author", "merge", "--no-edit", "main");
        assertThat(ok("apply lacks lacks")).contains("1 new, 1 unchanged");
    }

    @Test
    void shallowCloneOfAStaleBranch_isRefusedIfItShowsTheFork_andNeverBlocksTheMainBranch() throws Exception {
        String job = "apply stale stale-";
        GitRepository origin = GitRepository.create(directory.resolve("stale"));
        origin.commit("author", FILE, "size: 1\n");
        origin.commit("author", FILE, "size: 2\n");
        origin.cloneTo(directory.resolve("stale-main"), 0);
        ok(job + "main");
        origin.run("author", "checkout", "-b", "side", "HEAD~1");
        for (int size = 3; size <= 4; size++) {
            origin.commit("author", FILE, "size: " + size + "\n");
            origin.cloneTo(directory.resolve("stale-" + size), 1);
        }

        assertThat(exits(1, job + 3)).contains("lacks commit");
        assertThat(ok(job + 4)).contains("is not known to follow");
        assertThat(ok(job + "main")).contains("+size: 2").doesNotContain("warning");
    }

    @Test
    void withoutAnOrigin_theLocalBranchDecides() throws Exception {
        GitRepository local = GitRepository.create(directory.resolve("local"));
        String url = "apply url " + local.path().toUri() + " --clone cache";
        local.commit("author", FILE, "size: 1\n");
        local.commit("author", FILE, "size: 2\n");
        ok("apply local local");
        ok(url);

        local.run("author", "checkout", "HEAD~1");
        exits(1, "apply local local");

        local.run("author", "checkout", "-B", "main");
        assertThat(ok("apply local local")).contains("+size: 1");
        assertThat(ok(url)).contains("+size: 1");
    }
}
