package dev.attune.spring.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DocumentReaderTest {
    private static final DocumentReader READER = new DocumentReader("test", "orders");

    private static FileLayer layer(String name, String text, Map<String, String> replaced, boolean fixed) {
        return new FileLayer(
                new Coordinate("test", "orders", "default", name), 3, Bytes.utf8(text), Map.of(), replaced, fixed);
    }

    private static List<PropertyDocument> read(FileLayer... layers) {
        return READER.read(new FileContent(
                layers[0].file().file(),
                "default",
                layers[0].release(),
                9,
                "0".repeat(64),
                layers[0].text(),
                Map.of(),
                List.of(layers)));
    }

    private static Map<String, Object> values(PropertyDocument document) {
        Map<String, Object> values = new TreeMap<>();
        for (String each : document.names()) values.put(each, String.valueOf(document.value(each)));
        return values;
    }

    private static Map<String, Object> yaml(String text) {
        return values(read(layer("application.yaml", text, Map.of(), false)).get(0));
    }

    @Test
    void documents_areInOrder_theLastOneFirst_thenThoseOfImports() {
        List<PropertyDocument> all = read(
                layer("application.yaml", "a: 1\n---\na: 2\n", Map.of(), false),
                layer("shared.properties", "a=3\n#---\na=4\n", Map.of(), false));

        assertThat(all.stream().map(each -> each.value("a")).toList()).containsExactly(2, 1, "4", "3");
        assertThat(all.get(3).origin("a")).hasToString("attune test/orders/default/shared.properties release 3 - 1:3");
        assertThat(all.get(3).content().file()).isEqualTo("application.yaml");
    }

    @Test
    void spelling_isKeptUnlessTheServerHasTaggedTheValue() {
        assertThat(yaml("a: !!bool NO\nb: [!!float 1.10, off]\n"))
                .isEqualTo(Map.of("a", "false", "b[0]", "1.1", "b[1]", "off"));
        assertThat(yaml("country: NO\nversion: 1.10\nflow: [off, 2.50]\n'a 漢🚀': 1.0\nb: {c: yes}\n"))
                .isEqualTo(Map.of(
                        "country", "NO", "version", "1.10", "flow[0]", "off", "flow[1]", "2.50", "a 漢🚀", "1.0", "b.c",
                        "yes"));
        assertThat(yaml("a: 0644\nb: 1_000\nc: 0b1010\nd: 1e3\ne: True\nf: 'NO'\ng: 12:30\n"))
                .isEqualTo(
                        Map.of("a", "420", "b", "1000", "c", "10", "d", "1000.0", "e", "true", "f", "NO", "g", "750"));
    }

    @Test
    void piecesOfAttunesOwn_areReplaced_andPlaceholdersLeft() {
        String text = "a: jdbc://${sealed:xyz}@${HOST:local}\nb: $${text}\nc: ${other.yaml#key}\n";
        Map<String, String> replaced = Map.of("${sealed:xyz}", "p$${w", "${other.yaml#key}", "${left}");
        assertThat(values(read(layer("application.yaml", text, replaced, false)).get(0)))
                .isEqualTo(Map.of("a", "jdbc://p\\${w@${HOST:local}", "b", "\\${text}", "c", "${left}"));
        assertThat(values(read(layer("application.yaml", "a: ${b}/$${c}\n", Map.of("${b}", "1", "$${", "${"), true))
                        .get(0)))
                .as("a release of the first format")
                .isEqualTo(Map.of("a", "1/${c}"));
    }

    @Test
    void propertiesInUtf8_areReadAsSuch() {
        String text = "greeting=欢迎 🚀\nkey\\é=a\\é\\\\é\n";
        assertThat(values(read(layer("a.properties", text, Map.of(), false)).get(0)))
                .isEqualTo(Map.of("greeting", "欢迎 🚀", "keyé", "aé\\é"));
    }

    @Test
    void formatsThatSpringDoesNotRead_comeFromTheKeys() {
        FileLayer toml = new FileLayer(
                new Coordinate("test", "orders", "default", "a.toml"),
                1,
                Bytes.utf8("size = 5"),
                Map.of("size", "5"),
                Map.of(),
                false);
        assertThat(values(read(toml).get(0))).isEqualTo(Map.of("size", "5"));
    }
}
