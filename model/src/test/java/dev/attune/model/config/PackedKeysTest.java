package dev.attune.model.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PackedKeysTest {
    @Test
    void copyOfFewKeys_isImmutableAndShared() {
        Map<String, String> keys = new LinkedHashMap<>(Map.of("b", "1"));
        keys.put("a", "2");
        Map<String, String> copy = PackedKeys.copyOf(keys);
        keys.clear();

        assertThat(copy)
                .containsExactly(Map.entry("b", "1"), Map.entry("a", "2"))
                .isSameAs(PackedKeys.copyOf(copy));
        assertThatThrownBy(() -> copy.replaceAll((key, value) -> "")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(copy::clear).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void packedKeys_equalTheirSourceInOrderAndLookups() {
        Random random = new Random(1);
        Map<String, String> keys = new LinkedHashMap<>(Map.of("", "empty key"));
        while (keys.size() < 8_191) keys.put("k" + random.nextInt(20_000), "é😀".repeat(random.nextInt(3)));

        Map<String, String> packed = PackedKeys.pack(keys, "e3".repeat(32));

        assertThat(packed)
                .isInstanceOf(PackedKeys.class)
                .isEqualTo(keys)
                .hasSameHashCodeAs(keys)
                .isSameAs(PackedKeys.copyOf(packed));
        assertThat(List.copyOf(packed.keySet())).isEqualTo(List.copyOf(keys.keySet()));
        assertThat(List.copyOf(packed.values())).isEqualTo(List.copyOf(keys.values()));
        for (int i = 0; i < 20_000; i++) assertThat(packed.get("k" + i)).isEqualTo(keys.get("k" + i));
    }
}
