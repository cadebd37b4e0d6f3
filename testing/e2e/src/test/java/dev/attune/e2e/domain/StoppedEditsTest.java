package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The messages and secrets of stopped edits. {@code StoppedEditModelTest} has the random sequences. */
final class StoppedEditsTest extends VotingFixture {
    private String apply(int code, String content, String options) throws IOException {
        write(environment + "/orders/default/app.properties", content);
        return exits(code, "apply " + environment + " " + environment + options);
    }

    private void releaseAndUndo(String good, String bad, String options) throws IOException {
        apply(0, good, options);
        apply(0, bad, options);
        ok("rollback " + file);
    }

    @Test
    void rollbackOfSeveralWrites_stopsEach_andOnlyARealRunEndsThat() throws IOException {
        for (int size : List.of(11, 50, 99)) apply(0, "size=" + size + "\n", "");
        ok("rollback " + file + " 2");

        apply(0, "size=15\n", " --dry-run");
        apply(2, "size=50\n", "");
        apply(2, "size=99\n", "");
        assertThat(rest().sendAsync(
                                "GET", "/api/v1/envs/" + environment + "/apps/orders/files/app.properties/source", "")
                        .join()
                        .body())
                .contains("\"rollbackKeys\":[\"size\"]");
        assertThat(apply(0, "size=15\n", "")).doesNotContain("warning");
        apply(0, "size=99\n", "");
    }

    @Test
    void amendedEdit_isRefusedWithItsRemainingLines() throws IOException {
        releaseAndUndo("size=10\n", "size=10\nr[0].id=beta\nr[0].uri=dead\n", "");
        String amended = "size=10\nr[0].id=beta\nr[0].uri=live\n";

        assertThat(apply(2, amended, "")).contains("it adds `r[0].id=beta` (", "--undo-rollback r)");
        apply(2, amended, " --undo-rollback size");
        assertThat(apply(0, amended, " --undo-rollback r")).contains("releases the undone value of r");
    }

    @Test
    void valueThatAnEmergencyReplaced_staysOutAfterAThirdValue() throws IOException {
        apply(0, "size=99\n", "");
        ok("set " + file + " size 10 --emergency -m overload");
        apply(2, "size=11\n", "");
        ok("set " + file + " size 12");

        assertThat(apply(0, "size=99\n", " --dry-run")).contains("Keeps the manual edit of size", "No changes");
        assertThat(apply(2, "size=99\n", " --self-heal")).contains("emergency release of size");
        apply(0, "size=11\n", "");
    }

    @Test
    void secret_isRecognizedAndNotShown_andConfirmsNoGuess() throws IOException {
        releaseAndUndo("password={secret}first\n", "password={secret}harmful\n", "");
        ok("token create guesser --role scoped --grant " + environment + "/*/*:read,edit,release --to guesser.token");
        String asGuesser = " --token-file " + directory.resolve("guesser.token");

        assertThat(apply(2, "password={secret}harmful\nsize=2\n", ""))
                .contains("undone value of password")
                .doesNotContain("harmful", "sealed");
        assertThat(apply(2, "password={secret}harmful\n", asGuesser))
                .isEqualTo(apply(2, "password={secret}other\n", asGuesser));
        apply(0, "password={secret}other\n", "");
    }

    @Test
    void purgedEdit_holdsTheFile_andSaysWhy() throws IOException {
        releaseAndUndo("size=10\n", "size=10\npassword=exposed\n", "");
        ok("file purge " + file + " 3 -m leak");

        apply(2, "size=10\npassword=exposed\n", " --self-heal");
        assertThat(apply(2, "size=11\n", ""))
                .contains("was purged or pruned", "run apply or promote once with --undo-rollback app.properties")
                .doesNotContain("would release", "expected: a source without");
        apply(0, "size=10\n", "");
        apply(0, "size=11\n", "");
    }

    @Test
    void purgedEdit_needsTheOptionOnce_whichIsNotAdvisedWhileAnotherEditIsRepeated() throws IOException {
        releaseAndUndo("size=10\n", "size=10\npassword=exposed\n", "");
        ok("file purge " + file + " 3 -m leak");
        ok("set " + file + " size 99");
        ok("rollback " + file);

        assertThat(apply(2, "size=99\n", "")).contains("--undo-rollback size)").doesNotContain("purged");
        assertThat(apply(0, "size=11\n", " --undo-rollback app.properties"))
                .contains("cannot be compared")
                .doesNotContain("releases the undone value");
        assertThat(apply(0, "size=12\n", "")).doesNotContain("warning");
    }

    @Test
    void fileThatIsDeletedAndReturnsRenamed_keepsItsStoppedEdit() throws IOException {
        String folder = environment + "/orders/default/";
        String job = "apply " + environment + " " + environment + " --prune";
        write(folder + "other.properties", "a=1\n");
        releaseAndUndo("size=10\nb=1\n", "size=99\nb=1\n", "");
        Files.move(directory.resolve(folder + "app.properties"), directory.resolve(folder + "new.properties"));
        assertThat(exits(2, job)).contains("size=99").doesNotContain("--exclude");

        ok(job + " --exclude orders/default/new.properties");

        assertThat(exits(2, job)).contains("size=99");
    }

    @Test
    void joinedLines_areRecognized() throws IOException {
        String site = environment + "/orders/default/site.conf";
        String job = "apply " + environment + " " + environment;
        for (String host : List.of("live", "dead")) {
            write(site, "location /a {\n    proxy_pass http://" + host + ";\n}\n");
            ok(job);
        }
        ok("rollback " + site);

        write(site, "location /a { proxy_pass http://dead; }\n");
        assertThat(exits(2, job)).contains("proxy_pass http://dead");
        write(site, "location /a { proxy_pass http://live; }\n");
        ok(job);
    }
}
