package dev.attune.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CredentialOptionsTest {
    private static final String TOKEN = "attune_Sesame0123456789012345678901234567890123-_x";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "list",
                "list --token-file " + TOKEN,
                "list -o json --token-file " + TOKEN,
                "context set c --endpoints 127.0.0.1:24399 --token-file " + TOKEN,
                "notify set prod/hook --signing-key-file Sesame",
                "notify set prod/hook --url-file hooks.example/Sesame"
            })
    void credentialInPlaceOfItsFile_isNotPrinted(String command, @TempDir Path home) {
        var printed = new ByteArrayOutputStream();
        var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);

        int exit = AttuneCli.run(
                command.split(" ", -1),
                new Terminal(InputStream.nullInputStream(), stream, stream, false),
                Map.of("HOME", home.toString(), "ATTUNE_ENDPOINTS", "127.0.0.1:24399", "ATTUNE_TOKEN_FILE", TOKEN),
                home);

        assertThat(exit).isEqualTo(ExitCode.USAGE.number());
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("file").doesNotContain("Sesame");
    }
}
