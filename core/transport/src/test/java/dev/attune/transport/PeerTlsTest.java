package dev.attune.transport;

import static dev.attune.consensus.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.consensus.MemberId;
import dev.attune.harness.node.ServerCertificate;
import dev.attune.model.AttuneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class PeerTlsTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");

    @TempDir
    private Path directory;

    private final LoopbackPeers peers = new LoopbackPeers("tls");

    @AfterEach
    void close() {
        peers.close();
    }

    @Test
    void handshakeOfSeconds_servesALaterCall() throws Exception {
        PeerTls ofA = issue("a", "a", true);
        PeerTls ofB = issue("b", "b", true);
        NettyPeerTransport a = peers.start(A, options -> options.withTls(ofA));
        a.serve(1, (from, message) -> CompletableFuture.completedFuture(message));
        try (LoopbackProxy line = new LoopbackProxy(a.listening())) {
            line.delay(Duration.ofMillis(400));
            peers.redirect(A, line.address());
            NettyPeerTransport b = peers.start(B, options -> options.withTls(ofB));

            await(
                    "b reaches a",
                    () -> b.call(A, 1, new byte[1], Duration.ofSeconds(10))
                            .handle((response, failure) -> failure == null)
                            .join());
        }
    }

    @Test
    void onlyTrustedCertificatesThatNameTheirMember_areLetIn() throws Exception {
        PeerTls ofA = issue("a", "a", true);
        PeerTls ofB = issue("b", "b", true);
        PeerTls untrusted = issue("stranger", "b", false);
        peers.start(A, options -> options.withTls(ofA))
                .serve(1, (from, message) -> CompletableFuture.completedFuture(message));

        awaitAccepted(ofB);
        assertThat(reaches(peers.start(B, options -> options.withTls(untrusted))))
                .isFalse();
        assertThat(reaches(peers.start(new MemberId("c"), options -> options.withTls(ofB))))
                .isFalse();
        assertThat(reaches(peers.start(B))).isFalse();
    }

    @Test
    void replacedFiles_countForNewConnections() throws Exception {
        PeerTls ofA = issue("a", "somebody-else", true);
        PeerTls ofB = issue("b", "b", true);
        PeerTls renewed = issue("renewed", "a", true);
        NettyPeerTransport a = peers.start(A, options -> options.withTls(ofA));
        a.serve(1, (from, message) -> CompletableFuture.completedFuture(message));
        assertThat(reaches(peers.start(B, options -> options.withTls(ofB)))).isFalse();

        Files.copy(renewed.certificate(), ofA.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(renewed.key(), ofA.key(), StandardCopyOption.REPLACE_EXISTING);
        a.renewTls();

        awaitAccepted(ofB);
    }

    @Test
    void filesThatAreReplacedOneAfterTheOther_countWhenTheyFit() throws Exception {
        PeerTls used = issue("a", "a", true);
        PeerTls renewed = issue("renewed", "a", true);
        CertificateFiles files = new CertificateFiles(used.certificate(), used.key());
        assertThat(files.replaced()).isFalse();

        Files.copy(renewed.certificate(), used.certificate(), StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(files::replaced)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is not the private key of");
        assertThat(files.replaced()).as("told once").isFalse();

        Files.copy(renewed.key(), used.key(), StandardCopyOption.REPLACE_EXISTING);
        assertThat(files.replaced()).isTrue();
        assertThat(files.replaced()).isFalse();
    }

    /** Creates a certificate for a member. All trusted certificates are in one CA file. */
    private PeerTls issue(String name, String member, boolean trusted) throws Exception {
        ServerCertificate issued = ServerCertificate.issue(directory, name, "dns:" + member);
        Path authority = directory.resolve("authority.pem");
        if (trusted)
            Files.write(
                    authority,
                    Files.readAllBytes(issued.authority()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        return new PeerTls(issued.authority(), issued.key(), authority);
    }

    /** On a busy machine, a handshake can outlast the wait of a call. */
    private void awaitAccepted(PeerTls tls) {
        await("b reaches a", () -> reaches(peers.start(B, options -> options.withTls(tls))));
    }

    private static boolean reaches(NettyPeerTransport from) throws Exception {
        byte[] sent = {1, 2, 3};
        Object result = from.call(A, 1, sent, Duration.ofSeconds(10))
                .<Object>handle((answer, failure) -> failure == null ? answer : failure)
                .get(1, TimeUnit.MINUTES);
        from.close();
        if (result instanceof AttuneException) return false;
        assertThat((byte[]) result).isEqualTo(sent);
        return true;
    }
}
