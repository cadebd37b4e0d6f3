package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PropertiesDocumentTest {
    private static final String CHARACTERS = "ab.é==::  \t\f\n\n\r#!\u000b";

    @Test
    void textWithoutEscapes_hasTheKeysThatTheJdkReads() throws IOException {
        long seed = Long.getLong("attune.seed", 1);
        Random random = new Random(seed);
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(25), 0, CHARACTERS.length()).forEach(at -> text.append(CHARACTERS.charAt(at)));
            Properties expected = new Properties();
            expected.load(new StringReader(text.toString()));

            assertThat(PropertiesDocument.parts(text.toString(), ParseLimits.DEFAULT))
                    .as("%s with seed %d", text, seed)
                    .singleElement()
                    .satisfies(part -> assertThat(part.keys()).isEqualTo(expected));
        }
    }
}
