package dev.attune.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Documents;
import dev.attune.model.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

final class KeyValueSourceTest {
    private static final List<String> TARGETS = List.of("a.properties", "a.yaml", "a.json", "a.toml");
    private static final String TYPED = """
            {"db":{"port":5432,"tls":false,"version":1.10,"id":"0123","word":"true","big":12345678901234567890},\
            "hosts":["a",{"b":[1,2]}],"none":[],"levels":{"com.example":"no"}}""";

    private static Bytes convert(String source, String text, String prefix, String target) {
        return KeyValueSource.ofName(source).convert(Bytes.utf8(text), prefix, target);
    }

    private static String toJson(String source, String text, String prefix) {
        return convert(source, text, prefix, "a.json").toUtf8().replaceAll("\\s", "");
    }

    @Test
    void mapsListsAndTypes_surviveAnotherFormat() {
        assertThat(toJson("a.yaml", convert("a.json", TYPED, "", "a.yaml").toUtf8(), ""))
                .isEqualTo(TYPED);
        assertThat(toJson("a.toml", convert("a.json", TYPED, "", "a.toml").toUtf8(), ""))
                .isEqualTo(TYPED);
        assertThat(toJson("a.toml", "a = 10.0", "")).isEqualTo("{\"a\":10.0}");
        assertThat(toJson("a.yaml", "a: {}\nb:\nc: {404: 1}\n", ""))
                .isEqualTo("{\"a\":{},\"b\":null,\"c\":{\"404\":1}}");
    }

    @Test
    void prefix_selectsPartOfATree() {
        assertThat(toJson("a.json", TYPED, "hosts[1].")).isEqualTo("{\"b\":[1,2]}");
        assertThat(toJson("a.yaml", "app: {a: [1]}\napp.b: true\nc: 1\n", "app."))
                .isEqualTo("{\"a\":[1],\"b\":true}");
        assertThat(toJson("a.env", "APP_A=1\nAPP_=2\nB=3\n", "APP_")).isEqualTo("{\"A\":\"1\"}");
        assertThatThrownBy(() -> toJson("a.json", TYPED, "x")).hasMessageContaining("no keys start with 'x'");
    }

    @Test
    void keysWithoutTypes_areNestedIfNoneIsLost() {
        assertThat(toJson("a.properties", "z.l[0]=1\nz.l[1]=x\na=", ""))
                .isEqualTo("{\"z\":{\"l\":[\"1\",\"x\"]},\"a\":\"\"}");
        assertThat(toJson("a.properties", "a.b=1\na=2", "")).isEqualTo("{\"a.b\":\"1\",\"a\":\"2\"}");
        assertThat(toJson("a.xml", "<r><h>a</h><h>b</h><p k='x'/></r>", ""))
                .contains("\"h\":[\"a\",\"b\"]", "\"p@k\":\"x\"");
    }

    @Test
    void whatTheTargetCannotHold_isRefused() {
        assertThatThrownBy(() -> convert("a.json", "[1]", "", "a.toml")).hasMessageContaining("a.toml");
        assertThatThrownBy(() -> convert("a.json", "5", "", "a.yaml")).hasMessageContaining("without a key");
        for (String target : List.of("notes.txt", "a.xml", ".env"))
            assertThatThrownBy(() -> convert("a.env", "A=1", "", target)).hasMessageContaining("attune put");
    }

    @Test
    void severalDocuments_areReadTogetherUnlessSomeAreForCertainProfiles() {
        assertThat(toJson("a.yaml", "a: 1\nb: 1\n---\na: 2\n", "")).isEqualTo("{\"a\":2,\"b\":1}");
        String profiled = "a=1\n#---\nspring.config.activate.on-profile=prod\na=2\n";
        assertThatThrownBy(() -> toJson("a.properties", profiled, "")).hasMessageContaining("certain profiles");
        assertThat(convert("a.properties", profiled, "", "b.properties").toUtf8())
                .isEqualTo(profiled);
    }

    @Test
    void format_followsTheName() {
        assertThat(List.of("a/.env.local", "prod.env", "a.YML", "a.json", "a.toml", "a.xml", "a.b\\plain"))
                .extracting(name -> KeyValueSource.ofName(name).name())
                .containsExactly("DOTENV", "DOTENV", "YAML", "JSON", "TOML", "XML", "PROPERTIES");
        assertThatThrownBy(() -> KeyValueSource.ofName("a.ini")).hasMessageContaining("--format");
    }

    @Property(tries = 300, seed = "4711")
    void keys_readBackTheSameFromEveryFormat(@ForAll("keys") Map<String, String> keys) {
        String properties =
                new KeyValueTarget("a.properties", "").writeVariables(keys).toUtf8();
        for (String target : TARGETS) {
            assertThat(Documents.keys(target, new KeyValueTarget(target, "").writeVariables(keys)))
                    .as(target)
                    .isEqualTo(keys);
            assertThat(Documents.keys(target, convert("a.properties", properties, "", target)))
                    .as(target)
                    .isEqualTo(keys);
        }
    }

    @Test
    void namesThatYamlReadsAsOtherTypes_stayText() {
        for (String name : List.of("404", "on", "null", "~", "<<", "1.5", ".inf", "2026-01-01", "-", "=")) {
            Bytes written = new KeyValueTarget("a.yaml", "").writeVariables(Map.of(name, "x"));
            assertThat(Documents.keys("a.yaml", written)).isEqualTo(Map.of(name, "x"));
        }
    }

    @Provide
    Arbitrary<Map<String, String>> keys() {
        var key = Arbitraries.strings()
                .withChars("ab.=:# !\\\tä配\uFEFF")
                .ofMinLength(1)
                .ofMaxLength(8);
        var value = Arbitraries.strings()
                .withChars("ab '\"=:#!\\\t\n\r\0{}[],&*%@`-ä配")
                .ofMaxLength(20);
        return Arbitraries.maps(key, value).ofMinSize(1).ofMaxSize(6).map(LinkedHashMap::new);
    }
}
