package dev.attune.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NearestKeyTest {
    private static final List<String> KNOWN = List.of(
            "db.password",
            "db.pool.maximum-size",
            "db.url1",
            "server.threads.max",
            "server.threads.min",
            "hosts",
            "job.accessToken",
            "shop.enabled",
            "token:hunter2");

    @ParameterizedTest
    @CsvSource({
        "db.pasword,db.password",
        "db.passwrod,db.password",
        "db.pool.maximumSise,db.pool.maximum-size",
        "db.pool.max-size,db.pool.maximum-size",
        "db.maximum-size,db.pool.maximum-size",
        "sever.threads.max,server.threads.max",
        "server.max-threads,server.threads.max",
        "host[1],hosts",
        "shop.db.password,db.password",
        "job.access.token,job.accessToken"
    })
    void mistake_getsTheIntendedKey(String written, String intended) {
        assertThat(NearestKey.suggest(written, KNOWN)).isEqualTo("did you mean " + intended + "?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db.url2",
                "db.user",
                "server.threads.mode",
                "mail.password",
                "retry.db.password",
                "shop.cart.enabled",
                "token:hunter",
                "",
                "..."
            })
    void unrelatedKey_getsNoSuggestion(String written) {
        assertThat(NearestKey.suggest(written, KNOWN)).isEmpty();
    }
}
