package dev.attune.model.kv;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SystemKeysTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "orders", "é", "订单"})
    void joinedKey_equalsTheKeyOfTheWholePath(String name) {
        assertThat(SystemKeys.join("file/", name, "/x")).isEqualTo(SystemKeys.of("file/" + name + "/x"));
    }
}
