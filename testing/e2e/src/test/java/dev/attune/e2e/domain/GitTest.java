package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.rest.RecordingReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.ResetCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test has an environment and a repository of the same name. */
final class GitTest extends SharedNodeFixture {
    private Git open(String name) throws Exception {
        Path folder = directory.resolve(name);
        return Files.exists(folder.resolve(".git"))
                ? Git.open(folder.toFile())
                : Git.init()
                        .setDirectory(folder.toFile())
                        .setInitialBranch("main")
                        .call();
    }

    private void commit(String name, String message) throws Exception {
        try (Git git = open(name)) {
            git.add().addFilepattern(".").call();
            git.commit()
                    .setAll(true)
                    .setAuthor("Ana", "")
                    .setMessage(message)
                    .setSign(false)
                    .call();
        }
    }

    /** Returns a command that starts without a clone. */
    private String applyBranch(String name) {
        return "apply " + name + " " + directory.resolve(name).toUri() + " --prune --clone " + UUID.randomUUID();
    }

    @Test
    void newestValidCommit_isTheEnvironment() throws Exception {
        for (String name : List.of("app", "old", "gone")) write("prod/orders/default/" + name + ".yaml", "size: 1\n");
        commit("prod", "Begin\n\nBecause.");
        ok(applyBranch("prod"));
        ok("file delete prod/orders/gone.yaml");
        remove("prod/orders/default/old.yaml");
        remove("prod/orders/default/gone.yaml");
        write("prod/orders/default/my notes.txt", "x");
        commit("prod", "Break");
        assertThat(exits(2, applyBranch("prod"))).contains("my notes.txt");

        remove("prod/orders/default/my notes.txt");
        write("prod/orders/default/app.yaml", "size: 999\n");
        commit("prod", "Mistake");
        write("prod/orders/default/app.yaml", "size: 3\n");
        commit("prod", "Repair");

        assertThat(ok(applyBranch("prod"))).contains("deleted prod/orders/old.yaml");
        assertThat(ok("history prod/orders/app.yaml -o json"))
                .contains("Begin\\n\\nAna, commit ", "Repair")
                .doesNotContain("Mistake");
        assertThat(ok("history prod/orders --key size"))
                .containsPattern(": Begin\\R  Ana, commit \\p{XDigit}{40}\\R  orders/");
        assertThat(watchOneRound(applyBranch("prod"))).doesNotContain("prod/orders");
        put("prod/orders/app.yaml", "size: 4\n");
        assertThat(watchOneRound(applyBranch("prod"))).contains("Keeps the manual edit of size");
        assertThat(ok(applyBranch("prod") + " --self-heal")).contains("changed prod/orders/app.yaml");
    }

    @Test
    void apply_plansTheNewestCommit_andPrunesTheFilesOfAWatch() throws Exception {
        for (String name : List.of("app", "old")) write("applied/orders/default/" + name + ".yaml", "size: 1\n");
        commit("applied", "Begin");
        watchOneRound(applyBranch("applied"));
        remove("applied/orders/default/old.yaml");
        write("applied/orders/default/app.yaml", "size: 2\n");
        commit("applied", "Grow");
        String apply = "apply applied " + directory.resolve("applied").toUri() + " --clone applied-clone";

        assertThat(exits(10, apply + " --check")).contains("+size: 2");
        assertThat(ok(apply)).contains("Released.").doesNotContain("deleted applied/");
        assertThat(ok("history applied/orders/app.yaml")).contains("Grow");
        assertThat(ok(apply + " --prune")).contains("deleted applied/orders/old.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"git", "folder"})
    void applyWithWatch_releasesEachVersion(String kind) throws Exception {
        String file = kind + "/orders/default/app.yaml";
        write(file, "size: 1\n");
        commit(kind, "Begin");
        String source = kind.equals("git") ? directory.resolve(kind).toUri() + " --clone watched-clone" : kind;
        String[] command = ("apply " + kind + " " + source + " --watch --every 1s").split(" ", -1);
        Thread watcher = new Thread(() -> node.cli().run("", command));
        watcher.start();
        try {
            awaitContent(kind + "/orders/app.yaml", "size: 1\n");
            write(file, "size: 2\n");
            commit(kind, "Grow");
            awaitContent(kind + "/orders/app.yaml", "size: 2\n");
        } finally {
            // A library may swallow an interrupt.
            while (watcher.isAlive()) {
                watcher.interrupt();
                watcher.join(200);
            }
        }
    }

    private void awaitContent(String file, String content) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(
                        () -> assertThat(node.cli().run("", "get", file).text()).isEqualTo(content));
    }

    @Test
    void apply_refusesOptionsOfAnotherKindOfSource() throws Exception {
        write("plain/orders/default/app.yaml", "size: 1\n");

        assertThat(exits(2, "apply plain plain --branch next")).contains("the URL of a Git repository");
        assertThat(exits(2, "apply plain plain --verify")).contains("--from nacos");
        assertThat(exits(2, "apply plain plain --every 5s")).contains("need --watch");
        assertThat(exits(2, "apply plain plain --watch --check")).contains("cannot be combined");
    }

    @Test
    void apply_takesTheSettingsOfAnExportOnlyWhenAsked() {
        put("exported/orders/app.yaml", "size: 1\n");
        ok("environment settings exported --keep-releases 77");
        ok("environment export exported exported.zip");

        assertThat(ok("apply copied exported.zip")).contains("--replace-settings");
        ok("apply copied exported.zip --replace-settings --dry-run");
        assertThat(ok("environment settings copied")).doesNotContain("77");
        ok("apply copied exported.zip --replace-settings");
        assertThat(ok("environment settings copied")).contains("77");
    }

    @Test
    void rejectedChange_isNotSubmittedAgainByAWatch() throws Exception {
        ok("environment create gated");
        ok("environment settings gated --approvals 1");
        write("gated/orders.yml", "size: 1\n");
        commit("gated", "Begin");

        assertThat(watchOneRound(applyBranch("gated") + " --from spring")).contains("waits for approval");
        ok("change reject gated " + changes("gated", "REVIEW").get(0) + " -m no");

        assertThat(watchOneRound(applyBranch("gated") + " --from spring")).contains("is rejected");
        assertThat(changes("gated", "REVIEW")).isEmpty();
    }

    @Test
    void symbolicLinks_areFollowedInsideTheRepositoryAndDeleteNothing() throws Exception {
        write("linked/common.yaml", "a: 2\n");
        write("linked/docs/img/a.txt", "x");
        for (String name : List.of("in", "out")) write("linked/config/a/default/" + name + ".yaml", "a: 1\n");
        commit("linked", "Begin");
        ok(applyBranch("linked") + " --path config");
        for (var link : Map.of("in", "../../../common.yaml", "out", "../../../../outside.yaml")
                .entrySet()) {
            Path file = directory.resolve("linked/config/a/default/" + link.getKey() + ".yaml");
            Files.delete(file);
            Files.createSymbolicLink(file, Path.of(link.getValue()));
        }
        commit("linked", "Link");

        assertThat(ok(applyBranch("linked") + " --path config/")).contains("out.yaml: a symbolic link");
        assertThat(ok("get linked/a/in.yaml")).isEqualTo("a: 2\n");
        assertThat(ok("get linked/a/out.yaml")).isEqualTo("a: 1\n");
        assertThat(ok("list linked")).doesNotContain("docs");
    }

    @Test
    void lfsPointer_isNotReleased() throws Exception {
        write("large/orders/default/app.yaml", "a: 1\n");
        write(
                "large/orders/default/trust.p12",
                "version https://git-lfs.github.com/spec/v1\noid sha256:" + "0".repeat(64) + "\nsize 2048\n");
        commit("large", "Begin");

        assertThat(ok(applyBranch("large"))).contains("trust.p12: a Git LFS pointer");
        assertThat(ok("list large/orders")).contains("app.yaml").doesNotContain("trust.p12");
    }

    @Test
    void tokenInTheAddress_isSentButNotPrinted() {
        try (RecordingReceiver server = new RecordingReceiver()) {
            server.respond(401, "", Map.of("WWW-Authenticate", "Basic realm=\"git\""));

            assertThat(exits(1, "apply any " + server.origin().replace("://", "://t0ken@") + "/x.git"))
                    .contains(".netrc")
                    .doesNotContain("t0ken");
            assertThat(server.requests()).anyMatch(request -> request.headers().containsKey("authorization"));
        }
    }

    @Test
    void failedCommit_isWrittenTheNextTime() throws Exception {
        put("later/orders/app.yaml", "size: 7\n");
        String command =
                "environment commit later " + directory.resolve("later").toUri();
        exits(1, command);

        open("later").close();

        assertThat(ok(command)).contains("committed 1 files as ");
        assertThat(ok(command)).contains("has these files already");
    }

    @Test
    void commit_removesOnlyFilesThatTheEnvironmentDeleted() throws Exception {
        write("saved/orders/src/Main.java", "class Main {}\n");
        write("saved/orders/default/old.yaml", "a: 1\n");
        commit("saved", "Begin");
        put("saved/orders/app.yaml", "size: 7\n");
        ok("file settings saved/orders/app.yaml --owner ada");
        put("saved/orders/old.yaml", "a: 1\n");
        ok("file delete saved/orders/old.yaml");
        String address = directory.resolve("saved").toUri().toString();

        assertThat(exits(3, "environment commit svaed " + address)).contains("There is no environment svaed");
        ok("environment create unsaved");
        assertThat(exits(3, "environment commit unsaved " + address)).contains("Nothing was committed");
        node.ok("", "environment", "commit", "saved", address, "--author", "Ben <ben@example.org>");

        try (Git git = open("saved")) {
            git.reset().setMode(ResetCommand.ResetType.HARD).call();
            assertThat(git.log().call().iterator().next().getAuthorIdent().getEmailAddress())
                    .isEqualTo("ben@example.org");
        }
        assertThat(directory.resolve("saved/orders/src/Main.java")).exists();
        assertThat(directory.resolve("saved/orders/default/old.yaml")).doesNotExist();
        assertThat(ok("apply saved --check --exclude **.java")).contains("1 unchanged");
    }

    @Test
    @Needs("git")
    void credentialHelper_suppliesThePassword() throws Exception {
        write("helper.gitconfig", "[credential]\nhelper = \"!f() { echo username=ci; echo password=s3cret; }; f\"\n");
        try (RecordingReceiver server = new RecordingReceiver()) {
            server.respond(401, "", Map.of("WWW-Authenticate", "Basic realm=\"git\""));
            var variables = Map.of(
                    "GIT_CONFIG_NOSYSTEM",
                    "1",
                    "GIT_CONFIG_GLOBAL",
                    directory.resolve("helper.gitconfig").toString());
            assertThat(node.cli()
                            .runWith(variables, "", "apply", "any", server.origin() + "/x.git")
                            .text())
                    .doesNotContain("s3cret");
            String expected = Base64.getEncoder().encodeToString("ci:s3cret".getBytes(UTF_8));
            assertThat(server.requests())
                    .anyMatch(request -> request.headers().toString().contains(expected));
        }
    }

    @Test
    @Needs("git")
    void sshCommand_carriesTheConnection() throws Exception {
        write("tunnel/orders/default/app.yaml", "size: 5\n");
        commit("tunnel", "Begin");
        // Stands in for ssh: checks its arguments and runs the remote command locally.
        write("ssh.sh", "[ \"$1 $2 $3 $4\" = '-q -p 1 ci@127.0.0.1' ] && exec sh -c \"$5\"\n");
        var variables = Map.of("GIT_SSH_COMMAND", "sh '" + directory.resolve("ssh.sh") + "' -q");
        assertThat(node.cli()
                        .runWith(variables, "", "apply", "tunnel", "ssh://ci@127.0.0.1:1" + directory.resolve("tunnel"))
                        .text())
                .contains("Released.");
        assertThat(ok("get tunnel/orders/app.yaml")).isEqualTo("size: 5\n");
    }
}
