package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeyDifference;
import dev.attune.config.promotion.KeyPromotion;
import dev.attune.model.Bytes;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Promotions keep structure and list elements intact. The key {@code own} is always kept, and ¶ is a line break. */
final class PromotedStructureTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " ¦ ", textBlock = """
yaml ¦ l: {a.io/name: x} ¦ l: {own: 1} ¦ l: {own: 1, a.io/name: x}
json ¦ {"h": {"a.com": 1}} ¦ {"own": 1} ¦ {"own": 1, "h": {"a.com": 1}}
toml ¦ "a.b" = 1¶[e] ¦ own = 1¶ ¦ own = 1¶"a.b" = 1¶e = {}¶
yaml ¦ [{l: [a]}, {l: [b]}] ¦ [{l: []}, {l: [b]}] ¦ [{l: [a]}, {l: [b]}]
yaml ¦ args: [stage, b] ¦ args: [prod, a] ¦ args: [prod, b]
yaml ¦ v: {dir: {}} ¦ v: {own: 1} ¦ v: {own: 1, dir: {}}
yaml ¦ p: !secret x ¦ p: x ¦ p: !secret x
yaml ¦ p: !secret x ¦ p: !secret y¶own: 1 ¦ p: !secret x¶own: 1
yaml ¦ [{name: a, n: 1}, {name: b}] ¦ [{name: a, n: 2, own: p}] ¦ [{name: a, n: 1, own: p}, {name: b}]
yaml ¦ a:¶  l:¶    # N¶    - id: n¶    # O¶    - id: o # last¶      f: [x]¶own: 2 ¦ a:¶    l:¶      # O¶      - id: o¶        f: [x]¶own: 1 ¦ a:¶    l:¶      # N¶      - id: n¶      # O¶      - id: o # last¶        f: [x]¶own: 1
yaml ¦ l:¶# B¶- b¶ ¦ l:¶# A¶- a¶# B¶- b¶own: 1¶ ¦ l:¶# B¶- b¶own: 1¶
yaml ¦ # M¶m:¶  # L¶  l:¶  - a # A¶  # K¶  k: 1 # one¶ ¦ own: 1¶ ¦ own: 1¶# M¶m:¶  # L¶  l:¶  - a # A¶  # K¶  k: 1 # one¶
properties ¦ # N¶l[0]=n¶# O¶l[1]=o¶# K¶k=1¶ ¦ # O¶l[0]=o¶own=1¶ ¦ # N¶l[0]=n¶# O¶l[1]=o¶own=1¶# K¶k=1¶
toml ¦ # N¶[[l]]¶a = 1¶# O¶[[l]]¶a = 2¶ ¦ own = 1¶# O¶[[l]]¶a = 2¶ ¦ own = 1¶# N¶[[l]]¶a = 1¶# O¶[[l]]¶a = 2¶
""")
    void promotion_givesTheStructureOfTheSource(String suffix, String source, String target, String expected) {
        assertThat(promote(suffix, source, target)).isEqualTo(expected.replace('¶', '\n'));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ¦ ", textBlock = """
xml ¦ <c><a.b>1</a.b></c> ¦ <c><own>1</own></c> ¦ the tag or the nesting
yaml ¦ p: !Ref x ¦ own: 1 ¦ the tag or the nesting
yaml ¦ p: !Join [a] ¦ own: 1 ¦ the tag or the nesting
yaml ¦ [{job_name: b}, {job_name: a, own: s}] ¦ [{job_name: a, own: p}] ¦ another element
yaml ¦ l: [{name: b, own: s}] ¦ l: [{name: a, own: p}, {name: b, own: q}] ¦ another element
yaml ¦ l: [{t: 1, h: b}, {t: 1, h: a}] ¦ l: [{t: 1, h: a, own: p}, {t: 1, h: b}] ¦ another element
yaml ¦ args: [verbose, stage] ¦ args: [prod] ¦ another element
xml ¦ <c><l name="b"/></c> ¦ <c><l name="a" own="p"/><l name="b"/></c> ¦ another element
""")
    void inexactPromotion_isRefused(String suffix, String source, String target, String reason) {
        assertThatThrownBy(() -> promote(suffix, source, target)).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ¦ ", textBlock = """
yaml ¦ r:¶  a: 1¶  # why¶  n: 1¶  z: 1¶own: s¶ ¦ own: p # mine¶r:¶    a: 2¶    # last¶    z: 1¶ ¦ own: p # mine¶r:¶    a: 1¶    # why¶    n: 1¶    # last¶    z: 1¶
yaml ¦ r:¶  n:¶    l:¶    - x¶  z:¶    l:¶    - y¶ ¦ r:¶  own: 1¶  z:¶    l:¶    - y¶ ¦ r:¶  own: 1¶  n:¶    l:¶    - x¶  z:¶    l:¶    - y¶
yaml ¦ a: 1¶b: 1¶n: 1¶z: 1¶ ¦ b: 1¶a: 1¶z: 1¶ ¦ b: 1¶a: 1¶n: 1¶z: 1¶
yaml ¦ n: |¶  x¶  y¶own: s¶z: 1¶ ¦ z: 1¶ ¦ n: |¶  x¶  y¶z: 1¶
yaml ¦ z: 1¶---¶spring.config.activate.on-profile: p¶n: 1¶z: 2¶ ¦ z: 1¶---¶spring.config.activate.on-profile: p¶z: 2¶ ¦ z: 1¶---¶spring.config.activate.on-profile: p¶n: 1¶z: 2¶
properties ¦ n=1¶z=1¶own=s¶m=1¶ ¦ z=1¶own=p¶ ¦ n=1¶z=1¶own=p¶m=1¶
json ¦ {¶ "n": {¶  "a": 1¶ },¶ "own": 1,¶ "m": 1¶} ¦ {¶ "own": 2¶} ¦ {¶ "n": {¶  "a": 1¶ },¶ "own": 2,¶ "m": 1¶}
toml ¦ [r]¶n = 1¶z = 1¶ ¦ own = 1¶[r]¶z = 1¶ ¦ own = 1¶[r]¶n = 1¶z = 1¶
toml ¦ [n]¶a = 1¶[z]¶a = 1¶ ¦ own = 1¶[z]¶a = 1¶ ¦ own = 1¶n.a = 1¶[z]¶a = 1¶
xml ¦ <c>¶ <n>1</n>¶ <own>1</own>¶</c> ¦ <c>¶ <own>2</own>¶</c> ¦ <c>¶ <n>1</n>¶ <own>2</own>¶</c>
""")
    void newKey_keepsItsPosition_andNoOtherMoves(String suffix, String source, String target, String expected) {
        assertThat(promote(suffix, source, target)).isEqualTo(expected.replace('¶', '\n'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yaml", "json", "properties"})
    void randomNewRules_getTheOrderOfTheSource(String suffix) {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<Integer> all = List.of(0, 1, 2, 3, 4, 5, 6);
            String source = formatRules(suffix, all, random);
            String target = formatRules(
                    suffix,
                    all.stream().filter(id -> id == 5 || random.nextBoolean()).toList(),
                    random);

            Document result = parse(suffix, promote(suffix, source, target));

            assertThat(KeyOutline.of(result))
                    .as("seed %d: %s onto %s", seed, source, target)
                    .map(KeyOutline.Entry::key)
                    .isEqualTo(KeyOutline.of(parse(suffix, source)).stream()
                            .map(KeyOutline.Entry::key)
                            .toList());
        }
    }

    /** Each file has its own values, indentation, line ends and empty lines. */
    private static String formatRules(String suffix, List<Integer> ids, Random random) {
        String rule = switch (suffix) {
            case "yaml" -> ">r%d:¶>>to: %d";
            case "json" -> ">\"r%d\": {¶>>\"to\": %d¶>}";
            default -> "rules.r%d.to=%d";
        };
        String rules = ids.stream()
                .map(id -> (random.nextBoolean() ? "¶" : "") + rule.formatted(id, random.nextInt(2)))
                .collect(Collectors.joining(suffix.equals("json") ? ",¶" : "¶"));
        String text =
                suffix.equals("json") ? "{¶" + rules + "¶}¶" : (suffix.equals("yaml") ? "rules:¶" : "") + rules + "¶";
        return text.replace(">", random.nextBoolean() ? "  " : "    ").replace("¶", random.nextBoolean() ? "¶" : "\r¶");
    }

    @Test
    void onlyKeysOfMissingElements_areSurplus() {
        var promotion = new KeyPromotion(parse("yaml", "l: [{a: 1}]"), parse("yaml", "l: [{a: 1, b: 2}, {a: 3}]"));

        assertThat(promotion.findDifferences((from, to) -> DifferenceKind.EQUAL))
                .filteredOn(promotion::isInSurplusElement)
                .extracting(KeyDifference::key)
                .containsExactly("l[1].a");
    }

    @Test
    void flag_isCopiedWhole_andOtherFlagsStay() {
        String flag = "\"x\": {\"variants\": {\"on\": true}, \"targeting\": %s}";
        String other = "\"x.y\": {\"variants\": {\"a\": 1}}";
        String rule = flag.formatted("{\"if\": [true, \"on\", null]}");
        String split = flag.formatted("{\"fractional\": [[\"on\", 10]]}");
        var promotion = new KeyPromotion(
                Document.read("flags.json", Bytes.utf8("{\"flags\": {" + rule + "}}")),
                Document.read("flags.json", Bytes.utf8("{\"flags\": {" + split + ", " + other + "}}")));

        List<KeyDifference> selected = promotion.findDifferences((from, to) -> DifferenceKind.EQUAL).stream()
                .filter(each -> each.source() != null || promotion.isInSharedUnit(each))
                .toList();

        assertThat(promotion.apply(selected).text()).isEqualTo("{\"flags\": {" + rule + ", " + other + "}}");
    }

    private static String promote(String suffix, String source, String target) {
        var promotion = new KeyPromotion(parse(suffix, source), parse(suffix, target));
        KeyPatterns kept = new KeyPatterns(List.of("*O-W_N", "args[0]"));
        return promotion
                .applyInOrder(promotion
                        .findDifferences(
                                (from, to) -> from.equals(to) ? DifferenceKind.EQUAL : DifferenceKind.DIFFERENT)
                        .stream()
                        .filter(each -> !kept.matchesAnySpelling(each.key()))
                        .toList())
                .text();
    }

    private static Document parse(String suffix, String text) {
        return Document.read("a." + suffix, Bytes.utf8(text.replace('¶', '\n')));
    }
}
