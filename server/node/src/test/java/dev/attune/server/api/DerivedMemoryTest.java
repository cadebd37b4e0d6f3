package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.attune.autopilot.tuning.api.TimelineSentences;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeyDifference;
import dev.attune.config.promotion.KeyPromotion;
import dev.attune.config.schema.FileSchema;
import dev.attune.model.Bytes;
import dev.attune.services.base.memory.NodeLimits;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a node derives from parsed files is limited. */
final class DerivedMemoryTest extends SharedNodeFixture {
    private static final String ENV = "/api/v1/envs/prod";
    private static final int LENGTH = 50_000;

    @AfterEach
    void resetHeap() {
        System.clearProperty(NodeLimits.HEAP_PROPERTY);
    }

    private static void setHeapBytes(long bytes) {
        System.setProperty(NodeLimits.HEAP_PROPERTY, Long.toString(bytes));
    }

    @Test
    void policyFiles_areLimitedInTotal() throws Exception {
        setHeapBytes(16 << 20);
        String policy =
                "kind: TuningPolicy\nmetadata: {name: p, app: APP}\nspec: {key: k, envelope: [1, 9], steps: {when: 'avg(m, 30s) > 1', set: 2}}\n#"
                        + "x".repeat(40_000);
        for (String app : List.of("a", "b")) callOk("PUT", ENV + "/apps/" + app + "/files/application.yaml", "k: 1");
        callOk("PUT", ENV + "/apps/a/files/p.policy", policy.replace("APP", "a"));

        assertThat(call("PUT", ENV + "/apps/b/files/p.policy", policy.replace("APP", "b"))
                        .body())
                .contains("would exceed 65536 bytes");

        callOk("PUT", ENV + "/apps/a/files/p.policy", policy.replace("APP", "a") + "x".repeat(5_000));
        callOk("DELETE", ENV + "/apps/a/files/p.policy", "");
        callOk("PUT", ENV + "/apps/b/files/p.policy", policy.replace("APP", "b"));
    }

    @Test
    void literalThatAliasesRepeat_isLimitedInTheListOfKeys() {
        setHeapBytes(16 << 20);
        Document file = parse("a: &a " + "1".repeat(50) + "\nb: [" + "*a,".repeat(11_000) + "1]");

        assertThatThrownBy(() -> KeyOutline.of(file)).hasMessageContaining("Listing the keys");
    }

    @Test
    void pathsOfKeptKeys_areLimitedInAPromotion() {
        setHeapBytes(128 << 20);
        String kept = IntStream.range(0, 100)
                .mapToObj(i -> "k" + i + ".a".repeat(400) + ": 1\n")
                .collect(Collectors.joining());
        KeyPromotion promotion = new KeyPromotion(parse("p: 1"), parse("p: 2\n" + kept));
        List<KeyDifference> selected = promotion.findDifferences((from, to) -> DifferenceKind.DIFFERENT).stream()
                .filter(each -> each.key().equals("p"))
                .toList();

        assertThatThrownBy(() -> promotion.apply(selected)).hasMessageContaining("Matching the list elements");
    }

    @Test
    void nestedMerges_countTogether_andSiblingsDoNot() {
        String anchor = IntStream.range(0, 1_000)
                .mapToObj(i -> "k" + i + ": 1")
                .collect(Collectors.joining(", ", "big: &b {", "}\n"));
        setHeapBytes(16 << 20);

        assertThat(parse(anchor + "a: [" + "{<<: *b},".repeat(25) + "1]").keys())
                .hasSize(26_001);
        assertThatThrownBy(() -> parse(anchor + "a: " + "{<<: *b, x: ".repeat(25) + "1" + "}".repeat(25)))
                .hasMessageContaining("Merging the maps");
    }

    @Test
    void tooManyXmlAttributes_stopTheParser() {
        String unclosed = "<r>" + "<e a='' b='' c='' d=''/>".repeat(13_000);

        assertThatThrownBy(() -> Document.read("a.xml", Bytes.utf8(unclosed)))
                .hasMessageContaining("keys: more than 50000");
    }

    @Test
    void decisionsOfATimeline_areTruncatedAndLimited() {
        setHeapBytes(100_000);
        TimelineSentences sentences = new TimelineSentences();

        assertThat(sentences.retain("x".repeat(LENGTH))).hasSize(4_096).endsWith("…");
        assertThatThrownBy(() -> sentences.retain("x".repeat(LENGTH)))
                .hasMessageContaining("decisions of this timeline");
    }

    @Test
    void schemasThatExpand_areRefused() {
        setHeapBytes(16 << 20);
        String keys = IntStream.range(0, 1_000).mapToObj(i -> "k" + i + "=1\n").collect(Collectors.joining());

        assertThat(findRefusal("{'enum': [1e9999]}", "a.json", "{}")).contains("exponent");
        assertThat(findRefusal("{'properties': {'a': {'enum': [1]}}}", "a.json", "{\"a\": 1e9999}"))
                .contains("exponent");
        assertThat(findRefusal("{'properties': {'a': {'multipleOf': 3}}}", "a.properties", "a=1e9999"))
                .contains("exponent");
        // Each reference has its own copy of what is below its target.
        String references = IntStream.range(0, 50)
                .mapToObj(i -> "{'$ref': '#/$defs/e" + "/not".repeat(i) + "'}")
                .collect(Collectors.joining(","));
        String nested = "{'not': ".repeat(50) + "{'enum': ['" + "x".repeat(2 * LENGTH) + "']}" + "}".repeat(50);
        assertThat(findRefusal("{'$defs': {'e': " + nested + "}, 'allOf': [" + references + "]}", "a.json", "{}"))
                .contains("needs more than");
        assertThat(findRefusal(
                        "{'unevaluatedProperties': false, 'allOf': [" + "{'additionalProperties': true},".repeat(100)
                                + "{}]}",
                        "a.properties",
                        keys))
                .contains("Checking the schema");
        String patterns =
                IntStream.range(0, 20).mapToObj(i -> "'|" + i + "': false").collect(Collectors.joining(","));
        assertThat(findRefusal("{'patternProperties': {" + patterns + "}}", "a.properties", keys))
                .contains("Checking the schema");
        assertThat(findRefusal(
                        "{'properties': {'a': {'format': 'idn-hostname'}}}",
                        "a.properties",
                        "a=" + "a.".repeat(LENGTH)))
                .contains("steps");
        assertThat(findRefusal(
                        "{'$id': 'urn:" + "a".repeat(LENGTH) + "', 'allOf': [" + "{},".repeat(100) + "{}]}",
                        "a.json",
                        "{}"))
                .contains("needs more than");
        assertThat(findRefusal(
                        "{'items': {'contains': {'description': '" + "x".repeat(10 * LENGTH) + "'}}}",
                        "a.json",
                        "[" + "[],".repeat(700) + "[]]"))
                .contains("steps");
    }

    private static String findRefusal(String schema, String file, String text) {
        return String.valueOf(catchThrowable(() -> FileSchema.of(
                        Document.stored("a.schema.json", Bytes.utf8(schema.replace('\'', '"')), NodeLimits.parsing()))
                .check(Document.stored(file, Bytes.utf8(text), NodeLimits.parsing()))));
    }

    private static Document parse(String yaml) {
        return Document.read("a.yaml", Format.YAML, Bytes.utf8(yaml), NodeLimits.parsing());
    }
}
