package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SpringScalarsTest {
    private static Document read(String text) {
        return Document.read("a.yaml", Bytes.utf8(text));
    }

    @Test
    void conversion_changesOnlyUnquotedValues() {
        String untouched = "on: 'no' # no\nb: !!str no\nc: |\n  no\nd: no way\ne: 0644\nf: *x\ng: True\nh: 1.5\n";
        Document file = read("🚀: &x # off\n  off\nm: {a: YES, b: [1.10, 1e3, -0.0]}\n" + untouched + "---\nz: on");

        assertThat(SpringScalars.convert(file).toUtf8())
                .isEqualTo(
                        "🚀: &x # off\n  false\nm: {a: true, b: [1.1, 1000.0, -0.0]}\n" + untouched + "---\nz: true");
    }

    @Test
    void conversion_keepsTheEncodingAndLineEnds() {
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Bytes saved = Bytes.wrap("\uFEFFa: no\r\n\r\nb: on\r\n".getBytes(charset));
            assertThat(SpringScalars.convert(Document.read("a.yaml", saved)))
                    .isEqualTo(Bytes.wrap("\uFEFFa: false\r\n\r\nb: true\r\n".getBytes(charset)));
        }
    }

    @Test
    void keptDecimal_keepsItsSpellingForSpringCloudConfig() {
        Document file = read("a: &a 1.10\nb: &b 1.10\nc: [*a, *b, on]\n");
        Document delivered = file.withContent(SpringScalars.tag(file, Set.of("a=1.10")));

        assertThat(SpringScalars.read(delivered, false).get(0).keys().values())
                .containsExactly("1.10", "1.1", "1.10", "1.1", "true");
        assertThat(SpringScalars.read(delivered, true).get(0).keys()).containsEntry("c[2]", "on");
    }

    @Test
    void tags_changeNoKey_andLeaveNoValueUntagged() {
        String[] pieces = {
            "no",
            "ON",
            "1.10",
            "1e3",
            "._",
            "1:30.5",
            ".inf",
            "&x ",
            "*x",
            "!!str ",
            "! ",
            ", ",
            "[",
            "]",
            "{a: ",
            "}",
            "\nb: ",
            "\n  - ",
            "\n  c: ",
            "\n---\nd: ",
            " # no",
            "\n<<: ",
            "🚀",
            "\r\n ",
            "\n? "
        };
        Random random = new Random(4711);
        int tagged = 0;
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder("a: ");
            for (int i = random.nextInt(7); i >= 0; i--) text.append(pieces[random.nextInt(pieces.length)]);
            Document file =
                    Document.storedOrBinary("a.yaml", Format.YAML, Bytes.utf8(text.toString()), ParseLimits.DEFAULT);
            if (SpringScalars.list(file).isEmpty()) continue;
            tagged++;
            Document delivered = file.withContent(SpringScalars.tag(file, Set.of()));
            assertThat(delivered.documents().stream().map(Part::keys))
                    .as("%s", text)
                    .isEqualTo(file.documents().stream().map(Part::keys).toList());
            assertThat(SpringScalars.list(delivered)).as("%s", text).isEmpty();
        }
        assertThat(tagged).isGreaterThan(500);
    }
}
