package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.attune.autopilot.tuning.api.TimelineSentences;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.format.Document;
import dev.attune.config.format.ParseMeter;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeyDifference;
import dev.attune.config.promotion.KeyPromotion;
import dev.attune.config.resolve.Layer;
import dev.attune.config.schema.FileSchema;
import dev.attune.model.Bytes;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a node derives from parsed files is limited, and counted in its budget. */
final class DerivedMemoryTest extends SharedNodeFixture {
    private static final String ENV = "/api/v1/envs/prod";
    private static final int LENGTH = 50_000;

    private final RecordingMemory memory = new RecordingMemory();

    @BeforeEach
    void install() {
        memory.heapBytes = new RecordingMemory().heapBytes;
        ParseMeter.install(memory);
    }

    @AfterEach
    void uninstall() {
        ParseMeter.uninstall(memory);
    }

    @Test
    void referencedFile_andReleasesOfADryRun_stayCountedBetweenSteps() throws Exception {
        callOk("PUT", ENV + "/apps/orders/files/base.yaml", "v: " + "x".repeat(LENGTH));
        String content = Base64.getEncoder()
                .encodeToString(Bytes.utf8("w: ${base.yaml#v}").toArray());

        callOk(
                "POST",
                ENV + "/sources/git/dry-run",
                "{\"release\": true, \"changes\": [[{\"path\": \"orders/default/app.yaml\", \"origin\": \"app.yaml\", \"base64\": \""
                        + content + "\"}]]}");

        assertThat(memory.retained.get(Layer.class)).isGreaterThan(LENGTH);
        assertThat(memory.retained.get(Bytes.class)).isGreaterThan(LENGTH);
    }

    @Test
    void mediumFileOfASubscriber_isNotParsedOnAThreadForSmallReads() throws Exception {
        callOk("PUT", ENV + "/apps/medium/files/a.yaml", "v: " + "x".repeat(2 * LENGTH));
        memory.deliveryThreads.clear();

        try (var events = node.stream(ENV + "/apps/medium/subscribe", node.administrator())) {
            assertThat(events.readNBytes(LENGTH)).hasSize(LENGTH);
        }

        assertThat(memory.deliveryThreads).contains("attune-large-work");
    }

    @Test
    void policyFiles_areLimitedInTotal_andCountedInTheBudget() throws Exception {
        memory.heapBytes = 16 << 20;
        String policy =
                "kind: TuningPolicy\nmetadata: {name: p, app: APP}\nspec: {key: k, envelope: [1, 9], steps: {when: 'avg(m, 30s) > 1', set: 2}}\n#"
                        + "x".repeat(40_000);
        for (String app : List.of("a", "b")) callOk("PUT", ENV + "/apps/" + app + "/files/application.yaml", "k: 1");
        callOk("PUT", ENV + "/apps/a/files/p.policy", policy.replace("APP", "a"));

        assertThat(call("PUT", ENV + "/apps/b/files/p.policy", policy.replace("APP", "b"))
                        .body())
                .contains("would exceed 65536 bytes");

        callOk("PUT", ENV + "/apps/a/files/p.policy", policy.replace("APP", "a") + "x".repeat(5_000));
        await().until(() -> readSettingsBytes() > 60 * 45_000);
        callOk("DELETE", ENV + "/apps/a/files/p.policy", "");
        await().until(() -> readSettingsBytes() < 45_000);
        callOk("PUT", ENV + "/apps/b/files/p.policy", policy.replace("APP", "b"));
    }

    @Test
    void literalThatAliasesRepeat_isLimitedInTheListOfKeys() {
        Document file = parse("a: &a " + "1".repeat(900) + "\nb: [" + "*a,".repeat(2_000) + "1]");
        memory.heapBytes = 16 << 20;

        assertThatThrownBy(() -> KeyOutline.of(file)).hasMessageContaining("Listing the keys");
    }

    @Test
    void pathsOfKeptKeys_areLimitedInAPromotion() {
        String kept = IntStream.range(0, 100)
                .mapToObj(i -> "k" + i + ".a".repeat(400) + ": 1\n")
                .collect(Collectors.joining());
        KeyPromotion promotion = new KeyPromotion(parse("p: 1"), parse("p: 2\n" + kept));
        List<KeyDifference> selected = promotion.findDifferences((from, to) -> DifferenceKind.DIFFERENT).stream()
                .filter(each -> each.key().equals("p"))
                .toList();
        memory.heapBytes = 128 << 20;

        assertThatThrownBy(() -> promotion.apply(selected)).hasMessageContaining("Matching the list elements");
    }

    @Test
    void nestedMerges_countTogether_andSiblingsDoNot() {
        String anchor = IntStream.range(0, 1_000)
                .mapToObj(i -> "k" + i + ": 1")
                .collect(Collectors.joining(", ", "big: &b {", "}\n"));
        memory.heapBytes = 16 << 20;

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
        memory.heapBytes = 100_000;
        TimelineSentences sentences = new TimelineSentences();

        assertThat(sentences.retain("x".repeat(LENGTH))).hasSize(4_096).endsWith("…");
        assertThatThrownBy(() -> sentences.retain("x".repeat(LENGTH)))
                .hasMessageContaining("decisions of this timeline");
    }

    @Test
    void schemasThatExpand_areRefused() {
        memory.heapBytes = 16 << 20;
        String keys = IntStream.range(0, 1_000).mapToObj(i -> "k" + i + "=1\n").collect(Collectors.joining());

        assertThat(findRefusal("{'enum': [1e9999]}", "a.json", "{}")).contains("exponent");
        assertThat(findRefusal("{'properties': {'a': {'enum': [1]}}}", "a.json", "{\"a\": 1e9999}"))
                .contains("exponent");
        assertThat(findRefusal("{'properties': {'a': {'multipleOf': 3}}}", "a.properties", "a=1e9999"))
                .contains("exponent");
        assertThat(findRefusal(
                        "{'$defs': {'e': {'enum': ['" + "x".repeat(LENGTH) + "']}}, 'allOf': ["
                                + "{'$ref': '#/$defs/e'},".repeat(100) + "{}]}",
                        "a.json",
                        "{}"))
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
                        "{'items': {'maxContains': 0, 'description': '" + "x".repeat(10 * LENGTH) + "'}}",
                        "a.json",
                        "[" + "0,".repeat(700) + "0]"))
                .contains("steps");
    }

    private static String findRefusal(String schema, String file, String text) {
        return String.valueOf(catchThrowable(() -> FileSchema.of("a.schema.json", Bytes.utf8(schema.replace('\'', '"')))
                .check(Document.read(file, Bytes.utf8(text)))));
    }

    private long readSettingsBytes() throws Exception {
        String name = "attune_memory_used_bytes{share=\"settings\"} ";
        return call("GET", "/metrics", "")
                .body()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length())))
                .sum();
    }

    private static Document parse(String yaml) {
        return Document.read("a.yaml", Bytes.utf8(yaml));
    }
}
