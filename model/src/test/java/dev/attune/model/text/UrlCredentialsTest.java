package dev.attune.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UrlCredentialsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cannot open http://TOKEN@host/x.git: refused     | cannot open http://***@host/x.git: refused
            https://ann:p@ss@host:8443/x                     | https://***@host:8443/x
            https://ann:a/b+c@host/x                         | https://***@host/x
            http://a:1,http://ann:pw@b:2                     | http://a:1,http://***@b:2
            ssh://ann:pw@host/x                              | ssh://***@host/x
            http://host/x?a=1&accessToken=abc&b=2            | http://host/x?a=1&accessToken=***&b=2
            no file /a/attune_Sesame0123456789012345678901234567890123-_x. | no file /a/attune_***.
            attune_a_metric_with_a_name_as_long_as_a_token_has | attune_a_metric_with_a_name_as_long_as_a_token_has
            -----BEGIN EC PRIVATE KEY----- a/b= -----END EC PRIVATE KEY-----: no file | ***: no file
            ssh://git@host/x.git                             | ssh://git@host/x.git
            http://host:8080/@scope/x by ann@example.org     | http://host:8080/@scope/x by ann@example.org
            http://[::1]:7420/users/ann@example.org          | http://[::1]:7420/users/ann@example.org
            """)
    void message_losesOnlyItsCredentials(String message, String expected) {
        assertThat(UrlCredentials.hide(message)).isEqualTo(expected);
    }

    @Test
    void randomPassword_neverSurvives() {
        long seed = 1;
        Random random = new Random(seed);
        String alphabet = "ab09:/@%+=$?#,.";
        for (int i = 0; i < 2_000; i++) {
            StringBuilder password = new StringBuilder("Q");
            random.ints(random.nextInt(12), 0, alphabet.length()).forEach(at -> password.append(alphabet.charAt(at)));
            String address = "ann:" + password + "Q@host:1/x";
            assertThat(UrlCredentials.hide("at https://" + address + " now"))
                    .as("seed %d", seed)
                    .isEqualTo("at https://***@host:1/x now");
            if (!address.contains("://"))
                assertThat(UrlCredentials.hideInAddress(address)).isEqualTo("***@host:1/x");
        }
    }
}
