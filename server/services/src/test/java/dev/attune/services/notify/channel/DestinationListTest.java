package dev.attune.services.notify.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DestinationListTest {
    private final DestinationList list = DestinationList.parse(
            List.of(" Hooks.Example.com:443/ ", "https://*.chat.example", "http://10.0.0.5:8080"));

    @ParameterizedTest
    @CsvSource({
        "https://hooks.example.com/a?b, true",
        "HTTPS://HOOKS.example.com:443/a, true",
        "http://hooks.example.com/a, false",
        "https://hooks.example.com:8443/a, false",
        "https://hooks.example.com.other.example/a, false",
        "https://hooks.example.com@other.example/a, false",
        "https://a.b.chat.example/, true",
        "https://a.chat.example:8443/, false",
        "https://otherchat.example/, false",
        "http://10.0.0.5:8080/hook, true"
    })
    void url_isPermittedOnlyByItsOrigin(String url, boolean permitted) {
        assertThat(list.permits(DestinationList.originOf(URI.create(url)))).isEqualTo(permitted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*",
                "https://*",
                "ftp://a.example",
                "https://a.example/token123",
                "https://u:token123@a.example",
                "a token123"
            })
    void entryThatIsNoOrigin_isRefusedWithoutQuotingIt(String entry) {
        assertThatThrownBy(() -> DestinationList.parse(List.of(entry)))
                .hasMessageStartingWith("destination: ")
                .hasMessageNotContaining("token123");
    }

    /** Only classifies addresses; opens no connection. */
    @Test
    void localAddress_needsALiteralHost() throws UnknownHostException {
        assertThat(DestinationList.permitsAddress("localhost", InetAddress.getLoopbackAddress()))
                .isTrue();
        assertThat(DestinationList.permitsAddress("a.chat.example", InetAddress.getLoopbackAddress()))
                .isFalse();
        assertThat(DestinationList.permitsAddress("[fe80::1]", InetAddress.getByName("fe80::1")))
                .isFalse();
    }
}
