package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.AttuneCli;
import dev.attune.cli.output.Terminal;
import dev.attune.harness.junit.OnlyInLongRun;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An environment that follows another centre, which is played by Attune's port for that centre's clients. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@OnlyInLongRun
final class MirrorIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @CsvSource({"nacos, any:TOKEN", "apollo, TOKEN"})
    void files_areThoseOfTheOtherCentre(String kind, String credential) throws Exception {
        try (FacadeCluster centre = FacadeCluster.start(1, directory, kind, "")) {
            centre.release("orders", "application.properties", "size=1\nname=ü\n");
            centre.release("orders", "limits.yaml", "pool: 5\n");
            Files.writeString(directory.resolve("credential"), credential.replace("TOKEN", centre.token()));
            Files.writeString(directory.resolve("own"), centre.token());

            mirror(centre, kind);

            String found = centre.text("copy", "orders", "application.properties");
            assertThat(found.lines()).contains("size=1");
            assertThat(centre.text("copy", "orders", "limits.yaml")).isEqualTo("pool: 5\n");
        }
    }

    private void mirror(FacadeCluster centre, String kind) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        String[] words = {
            "--timeout",
            "120",
            "apply",
            "copy",
            "http://" + centre.facades().get(0),
            "--from",
            kind,
            "--credential-file",
            "credential",
            "--token-file",
            directory.resolve("own").toString(),
            "--prune"
        };
        int exit = AttuneCli.run(
                words,
                new Terminal(InputStream.nullInputStream(), out, out, false),
                Map.of("ATTUNE_ENDPOINTS", centre.nodes().get(0).endpoint(), "HOME", directory.toString()),
                directory);
        assertThat(exit).as(said.toString(StandardCharsets.UTF_8)).isZero();
    }
}
