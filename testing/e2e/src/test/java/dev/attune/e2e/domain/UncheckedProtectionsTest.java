package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Removes the input of each protection, or exceeds its limit by one. The protection must still hold, or say that it does not. */
@Needs("git")
final class UncheckedProtectionsTest extends SharedNodeFixture {
    private static final String FILE = "config/orders/default/app.yaml";
    private static final String STRICT = " --dry-run --fail-on-warning --accept-warning no-vote";

    private int environments;
    private String name = "";
    private GitRepository git = new GitRepository(Path.of(""));

    /** Applies a correct repository, which must cause no warning. */
    @BeforeEach
    void applyRepository() throws Exception {
        name = "e" + ++environments;
        git = GitRepository.create(directory.resolve(name));
        write(name + "/config/attune.json", """
                {"files": [{"application": "orders", "file": "app.yaml", "schema": "schema.json"}]}""");
        write(name + "/config/orders/default/schema.json", """
                {"properties": {"size": {"maximum": 100}}}""");
        git.commit("founder", FILE, "size: 1\n");
        assertThat(ok(apply(name) + STRICT) + ok(apply(name))).doesNotContain("warning");
    }

    private String apply(String checkout) {
        return "apply " + name + " " + checkout + "/config --prune --source git";
    }

    private String cloneAs(String suffix, int depth) throws Exception {
        git.cloneTo(directory.resolve(name + suffix), depth);
        return name + suffix;
    }

    private ProcessResult approveAs(String user) throws IOException {
        return node.as(user, "publisher")
                .run("", "change", "approve", name, changes(name, "REVIEW").get(0));
    }

    private void requireApprovals() {
        ok("environment settings " + name + " --approvals 1");
    }

    Stream<Arguments> mistakes() {
        return Stream.of(
                row("settings-without-file,unprotected,matches-nothing", () -> {
                    remove(name + "/" + FILE);
                    git.commit("ann", FILE.replace("yaml", "yml"), "size: 500\n");
                }),
                row("typo", () -> git.commit("ann", FILE, "size: 1\npool:\n  size:7\n")),
                row("matches-nothing", () -> git.commit("ann", FILE, "pool: {size: 500}\n")),
                row("unprotected", () -> git.commit("ann", FILE.replace("app.", "other."), "size: 500\n")),
                row("secret-in-plaintext", () -> {
                    ok("set " + name + "/orders/app.yaml motto hidden --secret");
                    git.commit("ann", FILE, "size: 1\nmotto: other\n");
                }),
                row("overridden", () -> {
                    put(name + "/orders/east/app.yaml", "size: 7\n");
                    git.commit("ann", FILE, "size: 2\n");
                }),
                row("git-unreadable", () -> write(name + "/.git/HEAD", "1".repeat(40) + "\n")),
                row("git-unreadable", () -> {
                    removeGit();
                    git.run("ann", "init", "--object-format=sha256");
                    git.commit("ann", FILE, "size: 2\n");
                }),
                row("commit-order-unknown", this::removeGit),
                row("commit-order-unknown", () -> {
                    git.commit("ann", FILE, "size: 2\n");
                    ok(apply(name));
                    git.run("ann", "checkout", "-b", "stale", "HEAD~1");
                    git.commit("ann", FILE, "size: 3\n");
                    git.commit("ann", FILE, "size: 4\n");
                    // Only a shallow clone that hides the fork leaves the order in doubt.
                    write(name + "/.git/shallow", Files.readString(git.path().resolve(".git/refs/heads/stale")));
                }));
    }

    private static Arguments row(String code, Executable mistake) {
        return Arguments.of(code, mistake);
    }

    private void removeGit() throws IOException {
        Files.move(git.path().resolve(".git"), directory.resolve(name + "-removed"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void warning_reachesEveryOutput_andFailsUnlessAccepted(String code, Executable mistake) throws Throwable {
        mistake.execute();
        String job = apply(name) + " --markdown comment.md" + STRICT;

        assertThat(exits(1, job)).contains("warning: ", "--accept-warning " + code);
        assertThat(directory.resolve("comment.md")).content().contains("**Warning:**", "Warning codes: `" + code);
        assertThat(ok(job + "," + code + " -o json"))
                .contains(Stream.of(code.split(",", -1))
                        .map(each -> "\"code\" : \"" + each + "\"")
                        .toList());
        assertThat(directory.resolve("comment.md"))
                .content()
                .contains("Accepted warning:")
                .doesNotContain("**Warning:**", "with warnings");
        assertThat(exits(1, job + "," + code + "x")).contains("has no code");
    }

    @ParameterizedTest
    @ValueSource(strings = {"substituted", "generated", "output", "sparse"})
    void modifiedCheckout_keepsItsAuthorsAndOrder(String how) throws Exception {
        String older = modify(cloneAs("-older", 0), how);
        requireApprovals();
        git.commit(how, FILE, "size: 2\n");

        assertThat(ok(apply(modify(cloneAs("-newer", 0), how)))).doesNotContain("warning");
        assertThat(approveAs(how).text()).contains("author of the commit");
        assertThat(exits(1, apply(older))).contains("is older than");
    }

    private String modify(String checkout, String how) throws Exception {
        Path root = directory.resolve(checkout);
        switch (how) {
            case "substituted" -> Files.writeString(root.resolve(FILE), "host: db\n", StandardOpenOption.APPEND);
            case "generated" -> write(checkout + "/config/orders/default/build.properties", "v=1\n");
            case "sparse" -> new GitRepository(root).run("job", "sparse-checkout", "set", "--sparse-index", "config");
            default -> {
                Files.move(
                        root.resolve("config"),
                        Files.createDirectory(root.resolve("out")).resolve("config"));
                return checkout + "/out";
            }
        }
        return checkout;
    }

    @Test
    void valueFromAnotherFileOfTheRepository_hasTheAuthorOfTheLastCommit() throws Exception {
        requireApprovals();
        git.commit("vera", "variables.env", "SIZE=2\n");
        write(name + "/" + FILE, "size: 2\n");
        ok(apply(name));

        assertThat(approveAs("vera").text()).contains("author of the commit");
        assertThat(approveAs("founder").code()).isZero();
    }

    @Test
    void jobThatRendersOutsideOfItsCheckout_isWarned() throws Exception {
        write("rendered/" + FILE, "size: 2\n");
        var job =
                new InProcessCli(git.path(), node.cli().endpoints(), node.cli().token());
        String[] command = {"apply", "rendered", "../rendered/config"};

        assertThat(job.runWith(Map.of("CI", "true"), "", command).text()).contains("outside the job's Git checkout");
        assertThat(job.ok("", command)).doesNotContain("warning");
    }

    @Test
    void gapBeyondTheDepthOfTheClone_asksTheOrigin_orWarns() throws Exception {
        git.commit("ann", "code.txt", "a clone of the first commit would lack nothing");
        String older = cloneAs("-older", 1);
        git.commit("ann", "code.txt", "a commit without a job");
        git.commit("ann", FILE, "size: 2\n");

        assertThat(ok(apply(cloneAs("-newer", 1)))).doesNotContain("warning");
        assertThat(exits(1, apply(older))).contains("is older than");
        removeGit();
        assertThat(ok(apply(older))).contains("is not known to follow");
    }

    @ParameterizedTest
    @CsvSource({"500, false", "501, true"})
    void lastOfManyAuthors_cannotApprove_orTheJobWarns(int authors, boolean warns) throws Exception {
        requireApprovals();
        git.commit("ann", FILE, "size: 2\n");
        git.run(
                "ann",
                "commit",
                "--amend",
                "-m",
                IntStream.rangeClosed(2, authors)
                        .mapToObj(i -> "Co-authored-by: Author " + i + " <a" + i + "@example.org>")
                        .collect(Collectors.joining("\n", "Squash\n\n", "")));

        assertThat(ok(apply(name)).contains("more authors are not listed, and can approve"))
                .isEqualTo(warns);
        assertThat(approveAs("a" + authors).code() == 0).isEqualTo(warns);
    }

    @Test
    void shallowClone_warnsOfMissingAuthors() throws Exception {
        requireApprovals();
        git.commit("ann", FILE, "size: 2\n");

        assertThat(ok(apply(cloneAs("-shallow", 1)))).contains("warning: The clone is shallow");
    }

    @Test
    void authorOfAnOldValue_cannotApproveItsPromotion_orItWarns() throws IOException {
        String source = "staging/orders/app.yaml";
        String promote = "promote " + source + " " + name + " --key size";
        requireApprovals();
        put(source, "size: 1\n");
        InProcessCli author = node.as("olga", "publisher");
        ok(author, "set " + source + " size 2");
        for (int i = 0; i < 49; i++) put(source, "size: 2\nother: " + i + "\n");

        assertThat(ok(promote)).doesNotContain("warning");
        assertThat(author.refused(
                        "", "change", "approve", name, changes(name, "REVIEW").get(0)))
                .contains("promoted release");

        ok("environment settings staging --keep-releases 1");
        ok("environment prune staging");
        assertThat(exits(1, promote + STRICT))
                .containsOnlyOnce("warning: The author of size")
                .contains("authors-incomplete");
    }
}
