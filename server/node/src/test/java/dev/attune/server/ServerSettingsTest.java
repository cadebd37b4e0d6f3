package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.server.datadir.FailureMessages;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.junit.jupiter.api.Test;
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
