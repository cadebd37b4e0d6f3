package dev.attune.model.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class EncoderTest {
    @Test
    void encoding_isTheSameWhetherOrNotLongValuesFitTheBuffer() {
        Random random = new Random(1);
        for (int run = 0; run < 2_000; run++) {
            Encoder small = new Encoder(random.nextInt(400));
            Encoder roomy = new Encoder(1 << 13);
            for (int field = random.nextInt(8); field > 0; field--) {
                byte[] value = new byte[random.nextInt(600)];
                random.nextBytes(value);
                small.varint(field).bytes(Bytes.wrap(value)).text("after");
                roomy.varint(field).bytes(value).text("after");

                assertThat(small.size()).isEqualTo(roomy.size());
                assertThat(small.toArray()).isEqualTo(roomy.toArray());
            }
        }
    }
}
