package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.server.datadir.FailureMessages;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class ServerSettingsTest {
    /** Those of commit 0c429f6, on the command line and in configuration files. */
    private static final List<String> RELEASED = List.of(
            "--api-address",
            "--bootstrap-token-file",
            "--config",
            "--consensus",
            "--data-dir",
            "--election-timeout-ms",
            "--id",
            "--join",
            "--join-authority",
            "--listen",
            "--peer-listen",
            "--peer-tls-authority",
            "--peer-tls-certificate",
            "--peer-tls-key",
            "--peers",
            "--quorum",
            "--restore",
            "--tls-certificate",
            "--tls-key",
            "--token-file",
            "--witnesses");

    @Test
    void metricStep_isTenSecondsUnlessAnAllowedLengthIsSet() {
        assertThat(CommandLine.populateCommand(new ServerSettings())
                        .metricStep()
                        .millis())
                .isEqualTo(10_000);
        assertThat(CommandLine.populateCommand(new ServerSettings(), "--metric-step-ms=500")
                        .metricStep()
                        .millis())
                .isEqualTo(500);
        assertThatThrownBy(CommandLine.populateCommand(new ServerSettings(), "--metric-step-ms=7000")::metricStep)
                .hasMessage("--metric-step-ms: 7000 ms (expected: 500, 1000, 2000, 5000 or 10000)");
    }

    @Test
    void manualUrl_isAbsentByDefault_andMustBeAWebAddress() {
        assertThat(CommandLine.populateCommand(new ServerSettings()).manualUrl())
                .isEmpty();
        for (String url : List.of("docs.example.org", "javascript:alert(1)", "https://example.org/?page=1"))
            assertThatThrownBy(CommandLine.populateCommand(new ServerSettings(), "--manual-url=" + url)::manualUrl)
                    .hasMessageStartingWith("--manual-url: malformed");
    }

    @Test
    void publicAddressWithoutTls_needsPlainHttp(@TempDir Path directory) throws IOException {
        String[] open = {"--data-dir=" + directory, "--listen=0.0.0.0:7420"};
        assertThatThrownBy(CommandLine.populateCommand(new ServerSettings(), open)::nodeOptions)
                .hasMessageContaining("add --plain-http");

        assertThat(CommandLine.populateCommand(new ServerSettings(), open[0], open[1], "--plain-http")
                        .nodeOptions()
                        .http()
                        .host())
                .isEqualTo("0.0.0.0");
        assertThatThrownBy(CommandLine.populateCommand(
                        new ServerSettings(), open[0], "--plain-http", "--peer-listen=0.0.0.0:7421")::nodeOptions)
                .hasMessageContaining("--peer-tls-certificate");
    }

    @Test
    void everyReleasedOption_isStillUnderstood() {
        assertThat(new CommandLine(new ServerSettings()).getCommandSpec().optionsMap())
                .containsKeys(RELEASED.toArray(new String[0]));
    }

    @Test
    void credentialInPlaceOfItsFile_isNotInTheMessage() {
        PrometheusSettings prometheus = CommandLine.populateCommand(
                new PrometheusSettings(),
                "--prometheus=http://localhost",
                "--prometheus-headers=Authorization: Sesame");
        LoginSettings logins = CommandLine.populateCommand(
                new LoginSettings(), "--oidc-issuer=https://localhost", "--oidc-client-secret-file=Sesame");

        assertThatThrownBy(prometheus::servers)
                .hasMessageStartingWith("--prometheus-headers")
                .hasMessageNotContaining("Sesame");
        assertThatThrownBy(logins::provider)
                .hasMessageStartingWith("--oidc-client-secret-file")
                .hasMessageNotContaining("Sesame");
        assertThat(FailureMessages.text(new NoSuchFileException("attune_" + "A".repeat(43))))
                .isEqualTo("attune_*** does not exist");
    }
}
