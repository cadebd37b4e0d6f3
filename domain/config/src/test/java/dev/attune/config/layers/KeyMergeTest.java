package dev.attune.config.layers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the contents, a semicolon stands for a line end. */
final class KeyMergeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.yaml       | a l | a: 1;b: 1;c: 1;l: [1, 2]; | a: 2;b: 2;l: [1, 5]; | a: 9 # try;b: 1;c: 1;l: [7, 2]; | a: 9 # try;b: 2;l: [7, 2];
            a.properties | a   | a=50;            | a=10;                 | a=50;                | a=50;
            a.properties | a   | a=1;b=1;         | b=1;                  | a=2;b=1;             | a=2;b=1;
            a.properties | a   | a=1;b=1;         | a=2;b=2;              | b=1;                 | b=2;
            a.properties | n o | a=1;             | o=1;a=1;              | a=1;n=2;o=2;         | o=2;a=1;n=2;
            a.properties | c.t | c=on;            | c=off;                | c=on;c.t=5;          | c=off;c.t=5;
            a.properties | n   | a=1;             | a=1;# why;n=1;        | a=1;# why;n=2;       | a=1;# why;n=2;
            a.yaml       | a   | a: 1;b: 1;       | a: 1 # why;b: 1;      | a: 2;b: 1;           | a: 2 # why;b: 1;
            a.yaml       | n   | a: &v 1;b: *v;   | a: &v 2;b: *v;        | a: &v 1;b: *v;# try;n: 1; | a: &v 2;b: *v;# try;n: 1;
            a.yaml       | l   | l:;- x;b: 1;     | l:;- w;- x;- y;b: 2;  | l:;- x;- z;b: 1;     | l:;- x;- z;b: 2;
            a.yaml       | m.a | m:;  a: 1;b: 1;  | b: 2;                 | m:;  a: 2;b: 1;      | m:;  a: 2;b: 2;
            """)
    void layer_keepsItsKeys_andFollowsTheRest(
            String file, String keys, String base, String written, String layer, String expected) {
        KeySet own = KeySet.of(Stream.of(keys.split(" ")).map(KeyEdit::remove).toList());

        assertThat(KeyMerge.combine(parse(file, base), parse(file, written), parse(file, layer), own)
                        .map(merged -> merged.content().text().replace('\n', ';')))
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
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
            a.yaml       | a: &v 1;b: 1;     | a: &v 2;b: 1;       | a: &v 1;b: *v;    | a: &v 2;b: 1;
            a.properties | a=1;b=1;          | # mine;a=2;b=1;     | a=1;# theirs;b=2; | # mine;a=2;# theirs;b=2;
            a.properties | a=1;any=1;        | a=2;any=1;          | a=1;pay=1;any=1;  | a=2;pay=1;any=1;
            a.properties | a=1;any=1;        | a=1;pay=1;any=1;    | a=1;api=1;# last;any=1; | a=1;api=1;pay=1;# last;any=1;
            a.properties | a=1;b=1;c=1;      | a=2;b=1;c=1;        | c=1;b=1;a=1;      | c=1;b=1;a=2;
            a.properties | a=1;b=1;c=1;      | c=1;b=1;a=1;        | a=2;b=1;c=1;      | c=1;b=1;a=2;
            a.yaml       | r:;  any: 1;b: 1; | r:;  pay: 1;  any: 1;b: 1; | b: 1;r:;    any: 1; | b: 1;r:;    pay: 1;    any: 1;
            a.yaml       | r:;  a: 1;        | r:;  a: 1;  b: 1;   | r:;  a: 1;c: 1;   | r:;  a: 1;  b: 1;c: 1;
            a.yaml       | a: 1;             | a: 1;m:;  x: 1;     | a: 1;m:;  y: 1;   | a: 1;m:;  y: 1;  x: 1;
            a.json       | {; "a": 1;}       | {; "a": 1,; "x": 1;} | {; "a": 1,; "y": 1;} | {; "a": 1,; "y": 1,; "x": 1;}
            a.json       | {; "a": 1,; "z": 1;} | {; "a": 1,; "x": 1,; "z": 1;} | {; "a": 1;} | {; "a": 1,; "x": 1;}
            a.json       | {"a": 1, "z": 1}  | {"a": 1, "x": 1, "z": 1} | {"a": 2, "z": 1} | {"a": 2, "x": 1, "z": 1}
            a.txt        | a;b;c             | x;b;c               | a;b;x             |
            """)
    void editsOfDifferentKeys_areMerged_withTheirOrderAndComments(
            String file, String base, String mine, String theirs, @Nullable String expected) {
        assertThat(KeyMerge.merge(parse(file, base), parse(file, mine), parse(file, theirs))
                        .map(merged -> merged.toUtf8().replace('\n', ';')))
                .isEqualTo(Optional.ofNullable(expected));
    }

    private static Document parse(String file, String text) {
        return Document.stored(file, Bytes.utf8(text.replace(';', '\n')));
    }
}
