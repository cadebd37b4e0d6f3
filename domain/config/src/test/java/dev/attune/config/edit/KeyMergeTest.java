package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the contents, a semicolon stands for a line end. */
final class KeyMergeTest {
    @Test
    void carry_keepsTheOwnKeysOfTheTarget_andItsListsWhole() {
        Function<String, Document> yaml = text -> Document.stored("a.yaml", Bytes.utf8(text), ParseLimits.DEFAULT);
        Document base = yaml.apply("a: 1\nb: 1\ngone: 1\nlist: [1, 2]\n");
        Document next = yaml.apply("a: 2\nb: 2\nlist: [1, 5]\n");
        Document target = yaml.apply("a: 9 # trial\nb: 1\ngone: 1\nlist: [7, 2]\n");

        assertThat(KeyMerge.carry(base, next, target).map(Bytes::toUtf8))
                .contains("a: 9 # trial\nb: 2\nlist: [7, 2]\n");
        assertThat(KeyMerge.overlaps(base, base, List.of(KeyEdit.set("a", "1")), target))
                .isTrue();
        assertThat(KeyMerge.overlaps(base, base, List.of(KeyEdit.set("b", "1")), target))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            a.properties | a=1;b=1;          | a=2;b=1;            | a=1;b=2;          | a=2;b=2;
            a.properties | a=1;b=1;          | a=2;b=1;            | a=1;# why;b=2;    | a=2;# why;b=2;
            a.properties | a=1;b=1;          | a=2;# why;b=1;      | a=1;b=2;          | a=2;# why;b=2;
            a.yaml       | p:;  a: 1;b: 1;   | p:;  a: 1;  # new;  c: "3";b: 1; | p:;  a: 1;b: 2; | p:;  a: 1;  # new;  c: "3";b: 2;
            a.yaml       | a: 1;b: 1;c: 1;   | b: 1;c: 1;          | a: 1;b: 1;c: 2;   | b: 1;c: 2;
            a.yaml       | l: [x, y];b: 1;   | l: [x];b: 1;        | l: [x, y];b: 2;   | l: [x];b: 2;
            a.json       | {"a": 1, "b": 1}  | {"a": "1", "b": 1}  | {"a": 1, "b": 2}  | {"a": "1", "b": 2}
            a.txt        | one               | two                 | one               | two
            a.properties | a=1;              | a=2;                | a=3;              |
            a.yaml       | a: 1;b: 1;        | b: 1;               | a: 2;b: 1;        |
            a.yaml       | l: [x, y];        | l: [z, y];          | l: [x, z];        |
            a.yaml       | b: 1;             | b: 1;a: 1;          | b: 1;a: {c: 1};   |
            a.yaml       | a: &v 1;b: 1;     | a: &v 2;b: 1;       | a: &v 1;b: *v;    |
            a.properties | a=1;b=1;          | # mine;a=2;b=1;     | a=1;# theirs;b=2; |
            a.txt        | a;b;c             | x;b;c               | a;b;x             |
            """)
    void editsOfDifferentKeys_areMerged_unlessSomethingIsLost(
            String file, String base, String mine, String theirs, @Nullable String expected) {
        assertThat(KeyMerge.merge(parse(file, base), parse(file, mine), parse(file, theirs))
                        .map(merged -> merged.toUtf8().replace('\n', ';')))
                .isEqualTo(Optional.ofNullable(expected));
    }

    private static Document parse(String file, String text) {
        return Document.stored(file, Bytes.utf8(text.replace(';', '\n')));
    }
}
