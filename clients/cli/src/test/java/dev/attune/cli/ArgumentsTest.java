package dev.attune.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people read when a command line is not right. */
final class ArgumentsTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private String refused(String... arguments) {
        err.reset();
        var print = new PrintStream(err, true, StandardCharsets.UTF_8);
        var terminal = new Terminal(new ByteArrayInputStream(new byte[0]), print, print, false);
        // With an invalid address, a line that is accepted by mistake reaches no node.
        Map<String, String> variables = Map.of("HOME", "/none", "ATTUNE_ENDPOINTS", "invalid://none");
        int exit = AttuneCli.run(arguments, terminal, variables, Path.of("/none"));
        assertThat(exit).isEqualTo(ExitCode.USAGE.number());
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void mistypedCommand_isToldWithTheNearest() {
        assertThat(refused("gte", "prod/orders/app.yaml"))
                .isEqualTo("attune: unknown command 'gte'; did you mean get?\nRun 'attune --help' for help.\n");
        assertThat(refused("change", "aprove")).contains("did you mean approve?", "'attune change --help'");
        assertThat(refused("ls")).contains("did you mean list?");
        assertThat(refused("rm", "a/b/c")).contains("did you mean file delete?");
        assertThat(refused("put", "a/b/c", "app.yaml")).contains("did you mean -f app.yaml?");
        assertThat(refused("xyzzy")).doesNotContain("did you mean");
    }

    @Test
    void wrongArgument_takesTwoLines() {
        assertThat(refused("get").lines()).hasSize(2);
        assertThat(refused("get", "a/b/c", "d", "e").lines()).hasSize(2);
        assertThat(refused("list", "--timeout", "soon").lines()).hasSize(2);
        assertThat(refused("get", "a/b/c", "--relaese", "3"))
                .contains("unknown option --relaese; did you mean --release?");
        assertThat(refused("get", "a/b/c", "--token=s3cr3t"))
                .contains("--token")
                .doesNotContain("s3cr3t");
        assertThat(refused("gte", "-o", "json"))
                .isEqualTo(
                        "{\"code\":\"INVALID_ARGUMENT\",\"message\":\"unknown command 'gte'; did you mean get?\"}\n");
    }

    @Test
    void argumentThatTheLocaleCouldNotRead_isRefusedBeforeItIsReleased() {
        assertThat(refused("put", "prod/orders/app.yaml", "--text", "greeting: \uFFFD\uFFFD"))
                .contains("argument 4", "UTF-8");
    }

    @Test
    void environmentIsLeftOut_allParametersAreNamed() {
        assertThat(refused("change", "approve", "3f9c01b2a7d4"))
                .contains("(expected: attune change approve ENV CHANGE)");
    }

    @Test
    void applicationIsMissing_isToldWithItsForm() {
        assertThat(refused("application", "variables")).contains("ENV/APP");
        assertThat(refused("exec", "ls")).contains("ENV/APP");
        assertThat(refused("application", "variables", "prod")).contains("ENV/APP");
    }

    @ParameterizedTest
    @CsvSource({
        "delete a/b/c, file delete",
        "export prod a.zip, did you mean environment export?",
        "settings env prod, environment settings",
        "env prod/orders, unknown command 'env'",
        "follow prod a.git --once, unknown command 'follow'",
        "gray promote a/b/c rule, unknown command 'gray'",
        "canary promote a/b/c rule, unknown command 'promote'",
        "cluster promote n1, unknown command 'promote'",
        "cluster level 6, unknown command 'level'",
        "rollout promote prod 1, unknown command 'promote'",
        "prom staging prod, unknown command 'prom'",
        "set a/b/c key --cluster=east, unknown option --cluster",
        "put a/b/c --base 1, unknown option --base",
        "put a/b/c --if-rel 1, unknown option --if-rel",
        "release prod --set a/b:c=1 --strategy progressive, --strategy",
        "exec --env prod --app orders ls, unknown option --env"
    })
    void nameOfNoCommandOrOption_isNotReadAsAnother(String line, String message) {
        assertThat(refused(line.split(" ", -1))).contains(message);
    }
}
