package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.config.format.TextPosition;
import dev.attune.model.Bytes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types, lists, tables, anchors and profiles. In the tables, ¶ is a line break and the value - removes the key. */
final class TypedEditsTest {
    private static final String PROFILE = "spring.config.activate.on-profile";

    @ParameterizedTest
    @CsvSource(delimiterString = " ¦ ", quoteCharacter = '`', nullValues = "-", textBlock = """
yaml ¦ ttl: 60 ¦ ttl ¦ -1 ¦ ttl: -1
yaml ¦ ttl: 60 ¦ ttl ¦ 1m ¦ ttl: 1m
yaml ¦ mode: 0644 ¦ mode ¦ 0755 ¦ mode: 0755
yaml ¦ pool: {size: 1} ¦ pool.max ¦ 3 ¦ pool: {size: 1, max: 3}
yaml ¦ password: abc ¦ password ¦ 123456 ¦ password: "123456"
yaml ¦ country: SE ¦ country ¦ NO ¦ country: "NO"
yaml ¦ zip: !!str 01234 ¦ zip ¦ 56789 ¦ zip: !!str 56789
yaml ¦ a: &x !!int 1 ¦ a ¦ many ¦ a: &x many
yaml ¦ a: &x 1¶b: *x ¦ b ¦ 2 ¦ a: &x 1¶b: 2
yaml ¦ a: &x {t: 1}¶b: *x ¦ b.t ¦ 2 ¦ a: &x {t: 1}¶b: {<<: *x, t: 2}
yaml ¦ a: &x {t: s}¶b:¶  <<: *x¶ ¦ b.t ¦ 2 ¦ a: &x {t: s}¶b:¶  <<: *x¶  t: "2"¶
yaml ¦ a: | # c¶  x¶¶b: 1 ¦ a ¦ y¶z¶ ¦ a: | # c¶  y¶  z¶¶b: 1
yaml ¦ a: # c¶b: 1 ¦ a ¦ 1 ¦ a: 1 # c¶b: 1
yaml ¦ a:¶b: 1 ¦ a[+].x ¦ 1 ¦ a:¶  - x: 1¶b: 1
yaml ¦ l:¶- a¶b: 1 ¦ l[+] ¦ 2 ¦ l:¶- a¶- "2"¶b: 1
yaml ¦ l: [] ¦ l[0] ¦ a ¦ l: [a]
yaml ¦ l: [a, b, c] ¦ l ¦ ["x", 2] ¦ l: [x, 2]
yaml ¦ l:¶  - a¶  - b¶ ¦ l[0] ¦ - ¦ l:¶  - b¶
yaml ¦ l: # c¶  - a¶ ¦ l[0] ¦ - ¦ l: [] # c¶
yaml ¦ - id: a¶  uri: b¶ ¦ [0].id ¦ - ¦ - uri: b¶
yaml ¦ - id: a¶ ¦ [+].id ¦ b ¦ - id: a¶- id: b¶
yaml ¦ a: 1¶log:¶  # why¶  days: 3¶ ¦ log.days ¦ - ¦ a: 1¶  # why¶
yaml ¦ log:¶  a: 1¶log.b: 2¶logs: 3 ¦ log ¦ - ¦ logs: 3
toml ¦ until = 2026-01-01 ¦ until ¦ 2027-01-01 ¦ until = 2027-01-01
toml ¦ rate = 1e-3 # c ¦ rate ¦ 1e-4 ¦ rate = 1e-4 # c
toml ¦ t = {a.b = 1} ¦ t.a.c ¦ 2 ¦ t = {a.b = 1, a.c = 2}
toml ¦ n = 1 ¦ n ¦ 2_000 ¦ n = 2_000
toml ¦ ports = [80, 81] ¦ ports[0] ¦ 8080 ¦ ports = [8080, 81]
toml ¦ db = { size = 1 } ¦ db.max ¦ 2 ¦ db = { size = 1, max = 2 }
toml ¦ [[s]]¶n = 'a'¶[s.t]¶x = 1¶ ¦ s[+].n ¦ b ¦ [[s]]¶n = 'a'¶[s.t]¶x = 1¶¶[[s]]¶n = "b"¶
toml ¦ [[s]]¶n = 1¶[s.t]¶x = 1¶[[s]]¶n = 2 ¦ s[0] ¦ - ¦ [[s]]¶n = 2
json ¦ {"l": [1]} ¦ l ¦ [] ¦ {"l": []}
json ¦ {¶ "a": 1 // c¶} ¦ b[0] ¦ true ¦ {¶ "a": 1, // c¶ "b": [true]¶}
json ¦ {¶ "a": 1, // c¶ "b": 2¶} ¦ b ¦ - ¦ {¶ "a": 1 // c¶}
xml ¦ <!DOCTYPE c><c><a x='1' y='2'/></c> ¦ a@x ¦ - ¦ <!DOCTYPE c><c><a y='2'/></c>
xml ¦ <c><a/></c> ¦ a ¦ 1 ¦ <c><a>1</a></c>
xml ¦ <c><l>1</l><b/></c> ¦ l[+] ¦ 2 ¦ <c><l>1</l><l>2</l><b/></c>
xml ¦ <c><l>1</l><l>2</l></c> ¦ l[0] ¦ - ¦ <c><l>2</l></c>
properties ¦ l[0]=a¶ ¦ l[+] ¦ b ¦ l[0]=a¶l[1]=b¶
properties ¦ a=1¶a.b=2¶a=3¶ ¦ a ¦ - ¦ a.b=2¶
""")
    void edit_givesExactlyThisText(String suffix, String text, String key, @Nullable String value, String expected) {
        KeyEdit edit = new KeyEdit(key, value == null ? null : value.replace('¶', '\n'), null, null);

        assertThat(KeyEdits.apply(parse(suffix, text), edit).text()).isEqualTo(expected.replace('¶', '\n'));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ¦ ", nullValues = "-", textBlock = """
l: [a] ¦ l[5] ¦ x ¦ l is a list of 1
l: [] ¦ l ¦ x ¦ l[+] to append
m: {a: 1} ¦ m ¦ x ¦ m is a map
a: 1 ¦ a.b ¦ x ¦ a is a single value
a: &x 1¶b: *x ¦ a ¦ - ¦ has an anchor
a: &x {t: 1}¶b: {<<: *x} ¦ b.t ¦ - ¦ comes from an anchor
""")
    void impossibleEdit_isRefusedWithItsReason(String text, String key, @Nullable String value, String reason) {
        assertThatThrownBy(() -> KeyEdits.apply(parse("yaml", text), new KeyEdit(key, value, null, null)))
                .hasMessageContaining(reason);
    }

    @Test
    void namedType_overridesTheOldTypeOrIsRefused() {
        Document file = parse("json", "{\"a\": \"1\"}");

        assertThat(KeyEdits.apply(file, new KeyEdit("a", "1", LiteralType.NUMBER, null))
                        .text())
                .isEqualTo("{\"a\": 1}");
        assertThatThrownBy(() -> KeyEdits.apply(file, new KeyEdit("a", "1, \"b\": 2", LiteralType.NUMBER, null)))
                .hasMessageContaining("not a number");
    }

    @Test
    void removingTheLastCommonKey_neverGivesAProfileToEverybody() {
        Document emptied = KeyEdits.apply(parse("yaml", "a: 1¶---¶" + PROFILE + ": prod¶url: p¶"), KeyEdit.remove("a"));

        assertThat(emptied.keys()).isEmpty();
        assertThat(KeyEdits.apply(emptied, KeyEdit.set("b", "2")).text()).startsWith("b: 2\n---\n");
        assertThatThrownBy(() -> KeyEdits.apply(
                        parse("properties", "a=1¶#---¶" + PROFILE + "=prod¶url=p¶"), KeyEdit.remove("a")))
                .hasMessageContaining("last key for all profiles");
    }

    @ParameterizedTest
    @CsvSource({"yaml, ---", "properties, #---"})
    void profiles_areEditedAndCreatedByName(String suffix, String separator) {
        Document file = parse(
                suffix, "# head¶" + PROFILE + ": dev¶url: d¶" + separator + "¶" + PROFILE + ": prod¶url: p¶# end");

        assertThat(KeyEdits.apply(file, KeyEdit.remove("url")).values()).containsExactly("dev", "prod");
        file = KeyEdits.apply(file, KeyEdit.set("timeout", "5"));
        file = KeyEdits.apply(file, new KeyEdit("url", "x", null, "dev"));
        file = KeyEdits.apply(file, new KeyEdit("url", null, null, "prod"));
        file = KeyEdits.apply(file, new KeyEdit("url", "q", null, "qa"));

        assertThat(file.documents())
                .extracting(Part::keys)
                .containsExactly(
                        Map.of("timeout", "5"),
                        Map.of(PROFILE, "dev", "url", "x"),
                        Map.of(PROFILE, "prod"),
                        Map.of(PROFILE, "qa", "url", "q"));
    }

    @Test
    void outline_hasTypesCommentsAndPositions() {
        Document file = parse("yaml", "\ufeff# threads\r¶size: 1_0 # each\r¶---\r¶" + PROFILE + ": prod\r¶😀: 'x'\r¶");

        assertThat(KeyOutline.of(file))
                .contains(
                        new KeyOutline.Entry(
                                "size",
                                "10",
                                "1_0",
                                LiteralType.NUMBER,
                                "threads\neach",
                                "",
                                new TextPosition(2, 7),
                                new TextPosition(2, 10)),
                        new KeyOutline.Entry(
                                "😀",
                                "x",
                                "x",
                                LiteralType.STRING,
                                "",
                                "prod",
                                new TextPosition(5, 5),
                                new TextPosition(5, 8)));
    }

    private static Document parse(String suffix, String text) {
        return Document.read("a." + suffix, Bytes.utf8(text.replace('¶', '\n')));
    }

    @Test
    void loggerBelowOrAboveAnother_isAddedAsADottedName() {
        Bytes text =
                Bytes.utf8("logging:\n  level:\n    com.example: info\n    org:\n      shop:\n        web: warn\n");

        for (String logger : List.of("com.example.orders", "org.shop.web.cart", "org.shop"))
            text = KeyEdits.set("a.yaml", text, "logging.level." + logger, "debug");

        assertThat(text.toUtf8()).isEqualTo("""
                        logging:
                          level:
                            com.example: info
                            org:
                              shop:
                                web: warn
                                web.cart: debug
                            com.example.orders: debug
                            org.shop: debug
                        """);
    }
}
