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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Promotions keep structure and list elements intact. The key {@code own} is always kept, and ¶ is a line break. */
final class PromotedStructureTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = " ¦ ",
            textBlock =
                    """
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
    @CsvSource(
            delimiterString = " ¦ ",
            textBlock =
                    """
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
                .apply(promotion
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
