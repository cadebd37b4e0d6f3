package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

final class SharedHttpTest {

    @Test
    void onlySessionsWithTheSameTrustAndTimeout_shareAClient() throws Exception {
        Duration timeout = Duration.ofSeconds(2);
        SSLContext own = SSLContext.getInstance("TLS");
        own.init(null, null, null);

        HttpClient usual = SharedHttp.client(timeout, null);

        assertThat(SharedHttp.client(timeout, null)).isSameAs(usual);
        assertThat(SharedHttp.client(timeout, own).sslContext()).isSameAs(own);
        assertThat(SharedHttp.client(Duration.ofSeconds(3), null).connectTimeout())
                .contains(Duration.ofSeconds(3));
    }
}
