package dev.attune.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PackedStringsTest {
    @Test
    void decodedSettings_arePacked_andEncodeToTheSameBytes() {
        List<String> names = List.of("a", "bc", "值", "a", "d.*");
        Bytes stored = new FileSettings(true, "", names, "", "", names).encode();

        FileSettings decoded = FileSettings.decode(stored);

        assertThat(decoded.tags()).isInstanceOf(PackedStrings.class).isEqualTo(names);
        assertThat(decoded.environmentKeys()).isInstanceOf(PackedStrings.class).isEqualTo(names);
        assertThat(decoded.encode()).isEqualTo(stored);
    }
}
