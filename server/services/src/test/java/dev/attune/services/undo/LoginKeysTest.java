package dev.attune.services.undo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoginKeysTest {
    @ParameterizedTest
    @CsvSource({
        "user, password, true",
        "DB_HOST, DB_PASSWORD, true",
        "db.userName, db.pwd, true",
        "spring.datasource.hikari.jdbc-url, spring.datasource.password, true",
        "spring.redis.sentinel.nodes[1], spring.redis.password, true",
        "aws.access-key-id, aws.secret-access-key, true",
        "oauth.github.client-id, oauth.github.client-secret, true",
        "shards[0].url, shards[0].password, true",
        "shards[1].url, shards[0].password, false",
        "timeout, password, false",
        "server.port, password, false",
        "app.url, app.db.password, false",
        "db.max-hosts, db.password, false",
        "db.user-cache-size, db.password, false",
        "spring.datasource.hikari.pool-name, spring.datasource.password, false",
        "'', app.conf, false"
    })
    void key_belongsToTheSecretOfItsService(String key, String secret, boolean belongs) {
        assertThat(LoginKeys.belongsTo(key, secret)).isEqualTo(belongs);
    }
}
