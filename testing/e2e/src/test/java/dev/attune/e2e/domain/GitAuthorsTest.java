package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.junit.Needs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may approve a change that comes from Git. */
@Needs("git")
final class GitAuthorsTest extends SharedNodeFixture {
    private static final String FILE = "config/shop/default/a.properties";

    private static String content(int first, int last) {
        return "first=" + first + "\n#\n#\n#\nlast=" + last + "\n";
    }

    private GitRepository release(String name) throws Exception {
        GitRepository git = GitRepository.create(directory.resolve(name));
        git.commit("founder", FILE, content(1, 1));
        ok("apply " + name + " " + name + "/config");
        ok("environment settings " + name + " --approvals 1");
        return git;
    }

    private String showRequest(String environment) {
        return ok("change show " + environment + " "
                + changes(environment, "REVIEW").get(0));
    }

    @Test
    void allUnreleasedCommits_count_butNotTheMergeOrOtherFiles() throws Exception {
        InProcessCli ann = node.as("ann@example.org", "publisher");
        InProcessCli bob = node.as("bob", "publisher");
        GitRepository git = release("merged");
        git.branch();
        git.commit("ann", FILE, content(2, 1));
        git.commit("max", "config/README.md", "Hello");
        git.run("bob", "checkout", "main");
        git.commit("bob", FILE, content(1, 2));
        ok("apply merged merged/config");
        git.merge("max");

        ok("apply merged merged/config -m Deploy");

        assertThat(showRequest("merged")).contains("Deploy").doesNotContain("founder", "shallow", "no known user");
        String id = changes("merged", "REVIEW").get(0);
        for (InProcessCli author : List.of(ann, bob))
            assertThat(author.refused("", "change", "approve", "merged", id)).contains("author of the commit");
        ok(node.as("max", "publisher"), "change approve merged " + id);
        ok("change release merged " + id);

        git.commit("cy", FILE, content(3, 2));
        git.commit("di", FILE, content(3, 3));
        git.run("di", "commit", "--amend", "-m", "Squash\n\nCo-authored-by: Ed <ed@example.org>");
        ok("apply merged " + git.path().toUri() + " --path config --clone cache");
        assertThat(showRequest("merged"))
                .contains("may be able to approve: Dr. di, Ed, Dr. cy")
                .doesNotContain("Dr. ann", "Dr. bob");
    }

    @Test
    void mergeWithItsOwnEdit_counts() throws Exception {
        GitRepository git = release("edited");
        git.branch();
        git.commit("fay", FILE, content(2, 1));
        git.run("gus", "checkout", "main");
        git.run("gus", "merge", "--no-ff", "--no-commit", "topic");
        git.commit("gus", FILE, content(2, 9));

        ok("apply edited edited/config");

        assertThat(showRequest("edited")).contains("Dr. fay <", "Dr. gus <");
    }

    @Test
    void shallowClone_isNamed() throws Exception {
        GitRepository git = release("cut");
        git.branch();
        git.commit("fay", FILE, content(2, 1));
        git.merge("gus");
        git.cloneTo(directory.resolve("clone"), 1);

        ok("apply cut clone/config");

        assertThat(showRequest("cut")).contains("The clone is shallow").doesNotContain("Dr. gus");
    }

    @Test
    void partialCloneAndLinkedWorkTree_canBeApplied() throws Exception {
        GitRepository git = release("partial");
        git.branch();
        git.commit("fay", FILE, content(2, 1));
        git.merge("gus");
        git.run("gus", "config", "uploadpack.allowFilter", "true");
        git.run("gus", "clone", "--filter=blob:none", git.path().toUri().toString(), "../blobless");
        git.run("gus", "worktree", "add", "../linked");

        ok("apply partial blobless/config");

        assertThat(showRequest("partial")).contains("Dr. fay <").doesNotContain("Dr. gus");
        assertThat(ok("apply linked linked/config")).contains("Released");
    }

    @Test
    void promotion_hasTheAuthorOfEachValue() throws Exception {
        GitRepository git = release("target");
        ok("apply staging target/config");
        git.commit("hal", FILE, content(2, 1));
        ok("apply staging target/config");
        git.commit("ida", FILE, content(2, 2));
        ok("apply staging target/config");

        ok("promote staging target");

        assertThat(showRequest("target"))
                .contains("may be able to approve: Dr. ida, Dr. hal")
                .doesNotContain("founder");
        assertThat(node.as("hal", "publisher")
                        .refused(
                                "",
                                "change",
                                "approve",
                                "target",
                                changes("target", "REVIEW").get(0)))
                .contains("author of the commit");
    }
}
