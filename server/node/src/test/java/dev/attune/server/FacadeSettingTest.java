package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.consensus.MemberId;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.node.FacadeOptions;
import dev.attune.server.options.NodeOptions;
import dev.attune.signals.series.Steps;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class FacadeSettingTest {
    @TempDir
    private Path directory;

    @Test
    void aNameAlone_meansLoopbackTheUsualPortAndTheDefaults() throws Exception {
        FacadeOptions facade = FacadeSetting.parse("greeting", Optional.empty());

        assertThat(facade.http().host() + ":" + facade.http().port()).isEqualTo("127.0.0.1:1");
        assertThat(facade.settings()).containsEntry("word", "hello");
        assertThat(FacadeSetting.parse("greeting,word=hi", Optional.empty()).settings())
                .containsEntry("word", "hi");
    }

    @Test
    void wrongSettings_areRefusedWithWhatIsExpected() {
        refused("greetings", "--facade greetings: unknown (expected: greeting)");
        refused("greeting=there", "address: malformed (expected: host:port)");
        refused("greeting,wort=hi", "wort: unknown (expected: word, anonymous, tls, plain)");
        refused("greeting,word", "word: malformed (expected: key=value, tls or plain)");
        refused("greeting,word=a,word=b", "word: given twice");
        refused("greeting,tls", "tls uses the certificate of --tls-certificate and --tls-key, which are not given");
        refused("greeting=0.0.0.0:1", "this address can be reached from other hosts. Add tls");
    }

    @Test
    void callersWithoutACredential_haveTheRightsOfTheAnonymousToken_elseNone() throws Exception {
        Path token;
        try (AttuneNode first = start("n1")) {
            first.ready().get(60, TimeUnit.SECONDS);
            token = first.tokenFile();
        }
        try (AttuneNode node = start(
                "n1",
                "greeting=127.0.0.1:" + Ports.freeWith(1),
                "greeting=127.0.0.1:" + Ports.freeWith(1) + ",word=moin,anonymous=" + token)) {
            node.ready().get(60, TimeUnit.SECONDS);
            int closed = node.facadePorts().get(0);
            int open = node.facadePorts().get(1);

            assertThat(get(closed).statusCode()).isEqualTo(401);
            assertThat(get(open).body()).isEqualTo("bootstrap");
            assertThat(get(open + 1).body()).isEqualTo("moin");
            assertThatThrownBy(() -> start("n2", "greeting=127.0.0.1:" + open))
                    .hasMessageContaining("127.0.0.1:" + open + " cannot be used")
                    .hasMessageContaining("--facade greeting=HOST:PORT");
            assertThatThrownBy(() -> start("n2", "greeting=127.0.0.1:0,word="))
                    .hasMessage("--facade greeting: word: empty (expected: a word)");
        }
    }

    private AttuneNode start(String id, String... facades) throws Exception {
        List<FacadeOptions> wanted = new ArrayList<>();
        for (String each : facades) wanted.add(FacadeSetting.parse(each, Optional.empty()));
        return AttuneNode.start(
                NodeOptions.single(new MemberId(id), directory.resolve(id), 0, 0), wanted, Steps.DEFAULT, cause -> {});
    }

    private HttpResponse<String> get(int port) throws Exception {
        return RestClient.of("127.0.0.1:" + port).send("GET", "/", "");
    }

    private static void refused(String written, String message) {
        assertThatThrownBy(() -> FacadeSetting.parse(written, Optional.empty())).hasMessageContaining(message);
    }
}
