package dev.attune.transport;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.consensus.MemberId;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.model.AttuneException;
import dev.attune.model.tls.TlsIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Private keys as OpenSSL and cert-manager write them. */
// LibreSSL, which macOS has, and OpenSSL 1 lack this option.
@Needs("openssl genrsa -traditional 1024")
@Tag("full")
final class PrivateKeyFormsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional 2048, RSA PRIVATE KEY",
        "genpkey -algorithm RSA, PRIVATE KEY",
        "ecparam -genkey -name prime256v1, EC PRIVATE KEY",
        "ecparam -genkey -name secp384r1 -noout, EC PRIVATE KEY",
        "ecparam -genkey -name secp521r1 -noout, EC PRIVATE KEY",
        "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256, PRIVATE KEY",
        "genpkey -algorithm ED25519, PRIVATE KEY",
    })
    void eachForm_connectsPeers(String command, String label) throws Exception {
        PeerTls tls = issue("node", command);
        assertThat(tls.key()).content().contains("BEGIN " + label);
        var peers = new LoopbackPeers("tls");
        try {
            peers.start(new MemberId("a"), options -> options.withTls(tls))
                    .serve(1, (from, message) -> CompletableFuture.completedFuture(message));

            var caller = peers.start(new MemberId("b"), options -> options.withTls(tls));
            // On a busy machine, a JVM's first handshake can outlast the connection timeout.
            await().atMost(Duration.ofMinutes(1))
                    .ignoreException(ExecutionException.class)
                    .untilAsserted(() -> assertThat(
                                    caller.call(new MemberId("a"), 1, new byte[] {7}, Duration.ofMinutes(1))
                                            .get())
                            .containsExactly(7));
        } finally {
            peers.close();
        }
    }

    @Test
    void oneFileForBoth_isReadInAnyEncoding() throws Exception {
        PeerTls tls = issue("node", "ecparam -genkey -name prime256v1");
        String both = Files.readString(tls.key()) + "\n" + Files.readString(tls.certificate());

        for (byte[] pem : List.of(("\uFEFF" + both.replace("\n", "\r\n")).getBytes(UTF_8), both.getBytes(UTF_16)))
            assertThat(TlsIdentity.parse("both", pem, "both", pem)
                            .createKeyManagers()
                            .getKeyManagers())
                    .hasSize(1);
    }

    @Test
    void unusableKey_isRefusedWithItsCause() throws Exception {
        PeerTls tls = issue("node", "ecparam -genkey -name prime256v1");
        PeerTls other = issue("other", "ecparam -genkey -name prime256v1");

        assertThatThrownBy(() -> CertificateFiles.readIdentity(tls.certificate(), other.key()))
                .hasMessageContaining("other.key is not the private key of the first certificate");
        assertThatThrownBy(() -> CertificateFiles.readIdentity(tls.certificate(), tls.certificate()))
                .hasMessageContaining("holds no private key");
        for (String form : List.of("", " -traditional")) {
            Path encrypted = openssl("encrypted.key", "pkey -in node.key -aes128 -passout pass:secret" + form);
            assertThatThrownBy(() -> CertificateFiles.readIdentity(tls.certificate(), encrypted))
                    .hasMessageContaining("is encrypted");
        }
    }

    @Test
    void randomBytesAsAKey_areRefused() throws Exception {
        byte[] certificate = Files.readAllBytes(
                issue("node", "ecparam -genkey -name prime256v1").certificate());
        for (int seed = 0; seed < 300; seed++) {
            byte[] der = new byte[seed];
            new Random(seed).nextBytes(der);
            String pem = "-----BEGIN EC PRIVATE KEY-----\n"
                    + Base64.getEncoder().encodeToString(der) + "\n-----END EC PRIVATE KEY-----\n";

            assertThatThrownBy(() -> TlsIdentity.parse("c", certificate, "k", pem.getBytes(UTF_8)), "seed %d", seed)
                    .isInstanceOf(AttuneException.class);
        }
    }

    private PeerTls issue(String name, String keyCommand) throws Exception {
        Path key = openssl(name + ".key", keyCommand);
        Path certificate = openssl(
                name + ".pem", "req -x509 -key " + name + ".key -subj /CN=node -addext subjectAltName=DNS:a,DNS:b");
        return new PeerTls(certificate, key, certificate);
    }

    private Path openssl(String output, String arguments) throws Exception {
        ProcessLauncher.of("sh", "-c", "cd \"$0\" && openssl " + arguments + " > " + output, directory.toString())
                .runOrFail();
        return directory.resolve(output);
    }
}
