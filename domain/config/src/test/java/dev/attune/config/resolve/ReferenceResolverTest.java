package dev.attune.config.resolve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("StringConcatToTextBlock")
final class ReferenceResolverTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "app.yaml");

    private final Map<FileName, Layer> centre = new HashMap<>();

    @Test
    void referenceToAnotherFile_isFixedWithWhatThatFileKnows() {
        put("shared", "db.yaml", "host: db1\nurl: \"//${host}:${DB_PORT:5432}/$${x}\"\n");

        ReferenceResolver.Bindings bound = bind("url: ${shared/db.yaml#url}\nmissing: ${shared/db.yaml#no:fallback}\n");

        assertThat(bound.values()).isEqualTo(Map.of("shared/db.yaml#url", "//db1:${DB_PORT:5432}/$${x}"));
        assertThat(bound.open()).isEmpty();
    }

    @Test
    void placeholders_areLeftToTheReaderAndThoseThatNobodyHereGivesAreNamed() {
        put("shared", "common.yaml", "host: db1\n");

        ReferenceResolver.Bindings bound =
                bind("attune.import: shared/common.yaml\nurl: \"//${host}:${PORT:1}/${name}\"\n"
                        + "name: orders\nid: \"${random.uuid}-${nowhere}\"\nplain: $${x}\na: ${b}\nb: ${a}\n");

        assertThat(bound.open()).containsExactly("b → a → b (a circle)", "nowhere", "random.uuid");
        assertThat(bound.values()).isEmpty();
    }

    @Test
    void unknownKeyOfAnotherFile_isRefusedWithItsPlace() {
        put("shared", "db.yaml", "host: db1\n");

        assertThat(refused("a: 1\nb: \"x ${shared/db.yaml#port}\"\n"))
                .hasMessageStartingWith("line 2, column 7: reference: shared/db.yaml#port is not known");
    }

    @Test
    void releaseOfTheFirstFormat_keepsWhatItsReferencesMeant() {
        Map<String, String> keys =
                Map.of("url", "//${host}:${DB_PORT:5432}", "text", "$${host}", "deep", "${A:${B:x}}");
        Map<String, String> pieces = References.pieces(keys.values(), Map.of("host", "db1"), true, ParseLimits.DEFAULT);

        Layer layer = Layer.of(FILE, 1, keys, pieces, true);

        assertThat(layer.keys()).isEqualTo(Map.of("url", "//db1:5432", "text", "$${host}", "deep", "$${A:x}"));
    }

    @Test
    void importsInACircle_areRefusedWithTheWay() {
        put("shared", "one.yaml", "attune.import: shared/two.yaml\n");
        put("shared", "two.yaml", "attune.import: orders/app.yaml\n");

        assertThat(refused("x: 1\nattune.import: shared/one.yaml\n"))
                .hasMessageStartingWith("line 2, column 16: circular import: "
                        + "orders/app.yaml → shared/one.yaml → shared/two.yaml → orders/app.yaml");
    }

    @Test
    void importOfWhatIsNotThere_isRefusedWithItsPlace() {
        assertThat(refused("attune:\n  import:\n    - shared/gone.yaml\n"))
                .hasMessage("line 3, column 7: import: there is no public file shared/gone.yaml here");
    }

    @Test
    void effective_prefersOwnKeysThenEarlierImportsAndTakesListsWhole() {
        put("shared", "base.yaml", "a: base\nb: base\nd: base\nlist: [1, 2, 3]\n");
        put("shared", "common.yaml", "attune.import: base.yaml\na: common\nb: common\nlist: [x]\n");
        put("shared", "late.yaml", "a: late\nc: late\n");
        Layer own = layer("orders", "app.yaml", "attune.import: [shared/common.yaml, shared/late.yaml]\na: own\n");

        EffectiveKeys effective = EffectiveKeys.of(own, centre::get);

        assertThat(effective.keys())
                .isEqualTo(Map.of("a", "own", "b", "common", "c", "late", "d", "base", "list[0]", "x"));
        assertThat(Objects.requireNonNull(effective.values().get("d")).layer().name())
                .isEqualTo(new FileName("shared", "base.yaml"));
    }

    @Test
    void keyOfAMapInAnImportedFile_isReplacedAloneAndAListWhole() {
        put("shared", "log.properties", "logging.level[com.foo]=INFO\nlogging.level[com.bar]=WARN\nl[0]=a\nl[1]=b\n");
        Layer own = layer(
                "orders",
                "app.properties",
                "attune.import=shared/log.properties\nlogging.level[com.foo]=DEBUG\nl[0]=x\n");

        assertThat(EffectiveKeys.of(own, centre::get).keys())
                .isEqualTo(Map.of("logging.level[com.foo]", "DEBUG", "logging.level[com.bar]", "WARN", "l[0]", "x"));
    }

    @Test
    void valuesThatExpandTooFar_areRefused() {
        put("orders", "b.yaml", "v: " + "x".repeat(100_000) + "\n" + repeatLines(200, "k@: ${v}"));
        String name = "n".repeat(900);
        String circle = "a: ${" + name + "}\n" + name + ": ${a}\n";

        assertThat(bind(repeatLines(20, "k@: ${b.yaml#v}")).values()).hasSize(1);
        for (String text : List.of(
                repeatLines(200, "k@: ${b.yaml#v}"),
                repeatLines(200, "k@: ${b.yaml#k@}"),
                circle + "b: " + "${a}".repeat(80_000),
                "a: " + "${".repeat(64) + "x".repeat(300_000) + "}".repeat(64)))
            assertThatThrownBy(() -> bind(text)).hasMessageContaining("expanded, the values need more than");
    }

    @Test
    void storedReferences_haveAHigherLimit() {
        Map<String, String> bindings = Map.of("b.yaml#v", "x".repeat(100_000));

        for (boolean fixed : List.of(false, true)) {
            assertThat(References.pieces(List.of("${b.yaml#v}".repeat(200)), bindings, fixed, ParseLimits.DEFAULT))
                    .hasSize(1);
            assertThatThrownBy(() -> References.pieces(
                            List.of("${b.yaml#v}".repeat(9_000)), bindings, fixed, ParseLimits.DEFAULT))
                    .hasMessageContaining("expanded");
        }
    }

    @Test
    void repeatedImports_countOnce_andTooManyAreRefused() {
        assertThat(Imports.of("orders", Map.of(Imports.KEY, "b,a,b,a")))
                .map(FileName::file)
                .containsExactly("b", "a");
        assertThat(refused("attune.import:\n" + repeatLines(500, "- f@"))).hasMessageContaining("more than 128 files");
    }

    private ReferenceResolver.Bindings bind(String text) {
        ReferenceResolver resolver = new ReferenceResolver(FILE, Document.read(FILE.file(), Bytes.utf8(text)));
        for (var missing = resolver.missing(); !missing.isEmpty(); missing = resolver.missing())
            missing.forEach(name -> resolver.provide(name, centre.get(name)));
        return resolver.bind();
    }

    private InvalidDocumentException refused(String text) {
        return catchThrowableOfType(InvalidDocumentException.class, () -> bind(text));
    }

    private void put(String application, String file, String text) {
        Layer layer = layer(application, file, text);
        centre.put(layer.name(), layer);
    }

    private static Layer layer(String application, String file, String text) {
        Map<String, String> keys = Objects.requireNonNull(Documents.keys(file, Bytes.utf8(text)));
        return Layer.of(new Coordinate("prod", application, "default", file), 1, keys, Map.of(), false);
    }

    private static String repeatLines(int count, String line) {
        return IntStream.range(0, count)
                .mapToObj(i -> line.replace("@", "" + i) + "\n")
                .collect(Collectors.joining());
    }
}
