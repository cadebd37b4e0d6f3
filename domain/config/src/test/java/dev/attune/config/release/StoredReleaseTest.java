package dev.attune.config.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.wire.Encoder;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StoredReleaseTest {
    private static final Bytes TEXT = Bytes.utf8("a: ${b}");
    private static final Release RELEASE =
            new Release(3, ReleaseKind.NORMAL, "ada", "why", 1, 9, 2, Digests.sha256(TEXT), Digests.md5(TEXT), TEXT);

    @Test
    void laterFormat_isReadBackWithOnlyItsReferencesToOtherFiles() {
        StoredRelease written = new StoredRelease(RELEASE, Map.of("b", "1", "db.yaml#host", "db1"), false);

        assertThat(StoredRelease.decode(stored(written.encode())))
                .isEqualTo(written.withBindings(Map.of("db.yaml#host", "db1")));
    }

    @Test
    void releaseOfTheFirstFormat_isFixedAndStaysSo() {
        Bytes without = ConfigCodec.write(new Encoder(), RELEASE).toBytes();
        Bytes with = ConfigCodec.write(new Encoder(), RELEASE)
                .varint(1)
                .text("b")
                .text("1")
                .toBytes();

        assertThat(StoredRelease.decode(stored(without))).isEqualTo(new StoredRelease(RELEASE, Map.of(), true));
        assertThat(StoredRelease.decode(stored(with)).encode()).isEqualTo(with);
    }

    private static KeyValue stored(Bytes value) {
        return new KeyValue(Bytes.utf8("k"), value, 9, 9, 1, 0);
    }
}
