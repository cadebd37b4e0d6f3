package dev.attune.config.layers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, a semicolon stands for a line end, and a missing result for a conflict. */
final class InverseEditTest {
    private static final int SEEDS = 500;

    private record Route(int id, int timeout) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.conf | a 1;b 1;     | a 2;b 1;     | a 2;b 2;          | a 1;b 2;
            a.conf | a 1          | a 2          | a 2;b 2           | a 1;b 2
            a.conf | a 1;x;b 1;y; | a 2;x;b 2;y; | a 1;x;b 2;y;z;    | a 1;x;b 1;y;z;
            a.conf | a 1;b 1;     | a 2;b 1;     | a 3;b 1;          |
            a.conf | a;deny;z;    | a;z;         | a;allow;z;        |
            a.conf | a;deny;b;z;  | a;b;z;       | a;b;deny;z;       |
            a.conf | a;b;c;d 1;   | bad;a;b;c;d 2; | a;b;bad;c;d 2;  |
            a.conf | a; t 5;b; t 1; | a; t 1;b; t 1; | b; t 1;a; t 1; |
            a.ini  | [a];x=1;     | [a];x=1;[b];y=1; | [a];x=1;[b];y=1;z=1; |
            a.yaml | l:;- a;      | l:;- a;- bad; | l:;- a;- bad;# c;- c; | l:;- a;# c;- c;
            a.yaml | l:;- a;- b;- c; | l:;- b;- a;- c; | l:;- b;- a;- c;- d; | l:;- a;- b;- c;- d;
            a.yaml | k: 1;l:;- a; | k: 2;l:;- x; | k: 2 # why;l:;- x;- b; | k: 1 # why;l:;- a;- b;
            a.yaml | l:;- a;      | l:;- a;# x;- x;m:;  k: 1; | l:;- b;- a;# x;- x;m:;  k: 1; | l:;- b;- a;
            a.yaml | l:;- id: a;  | l:;- id: a;- id: x; | l:;- id: a;- id: x;  t: [1]; |
            a.yaml | l: [a, b];   | l: [x, b];   | l: [x, c];        |
            a.yaml | l:;- a;      | l:;- a;- &v x; | l:;- a;- &v x;- *v; |
            a.properties | l[0]=a;l[1]=b; | l[0]=x;l[1]=b; | l[0]=x;l[1]=c; | l[0]=a;l[1]=c;
            a.properties | l[0]=a; | l[0]=a;l[1]=x; | l[0]=a;l[1]=x;l[2]=c; |
            a.properties | a=1;b=1; | a=2;b=1;   | a=2;b=1;a=3;      |
            """)
    void undo_doesOnlyTheInverseEdit(
            String file, String before, String written, String current, @Nullable String expected) {
        for (String end : List.of("\n", "\r\n"))
            assertThat(undo(file, before.replace(";", end), written.replace(";", end), current.replace(";", end)))
                    .isEqualTo(Optional.ofNullable(expected).map(text -> text.replace(";", end)));
    }

    @Test
    void encodingAndLineEndsOfTheCurrentFile_stay() {
        assertThat(new InverseEdit(parse("a.conf", "a 1\nb 1\n"), parse("a.conf", "a 2\nb 1\n"))
                        .applyTo(
                                Document.stored("a.conf", toUtf16("a 2\r\nb 2\r\n")),
                                KeySet.WHOLE_FILE,
                                KeySet.WHOLE_FILE)
                        .map(Document::bytes))
                .contains(toUtf16("a 1\r\nb 2\r\n"));
    }

    private static Bytes toUtf16(String text) {
        return Bytes.copyOf(("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE));
    }

    /** Routes are sorted by their ids, so edits of different routes commute, and the right result is known. */
    @ParameterizedTest
    @ValueSource(strings = {"a.conf", "a.yaml", "a.json", "a.toml"})
    void editsOfOtherRoutes_giveTheFileWithoutTheWrite_orAConflict(String file) {
        int merged = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Route> before = new ArrayList<>();
            for (int id = 1; id < 16; id += 2) before.add(new Route(id, random.nextInt(2)));
            int[] ids =
                    random.ints(0, 17).distinct().limit(2 + random.nextInt(3)).toArray();
            List<Route> written = chooseEdit(ids[0], random).apply(before);
            List<Route> current = written;
            List<Route> expected = before;
            for (int i = 1; i < ids.length; i++) {
                UnaryOperator<List<Route>> later = chooseEdit(ids[i], random);
                current = later.apply(current);
                expected = later.apply(expected);
            }

            Optional<String> result = undo(file, format(file, before), format(file, written), format(file, current));

            if (result.isEmpty()) continue;
            assertThat(result)
                    .as("seed %d: %s, %s, %s", seed, before, written, current)
                    .contains(format(file, expected));
            merged++;
        }
        assertThat(merged).isGreaterThan(SEEDS * 4 / 5);
    }

    private static UnaryOperator<List<Route>> chooseEdit(int id, Random random) {
        boolean coin = random.nextBoolean();
        return routes -> {
            List<Route> edited = new ArrayList<>(routes);
            int index = (int) routes.stream().filter(each -> each.id < id).count();
            if (id % 2 == 0) edited.add(index, new Route(id, coin ? 1 : 0));
            else if (coin) edited.remove(index);
            else edited.set(index, new Route(id, 1 - routes.get(index).timeout));
            return edited;
        };
    }

    private static String format(String file, List<Route> routes) {
        return switch (file) {
            case "a.conf" -> join(routes, "location /ID {\n  timeout VALUE;\n}\n", "\n");
            case "a.yaml" -> "routes:\n" + join(routes, "- id: ID\n  timeout: VALUE\n", "");
            case "a.toml" -> join(routes, "[[routes]]\nid = ID\ntimeout = VALUE\n", "");
            default -> "[\n" + join(routes, " {\n  \"id\": ID,\n  \"timeout\": VALUE\n }", ",\n") + "\n]\n";
        };
    }

    private static String join(List<Route> routes, String template, String separator) {
        return routes.stream()
                .map(each -> template.replace("ID", "" + each.id).replace("VALUE", "" + each.timeout))
                .collect(Collectors.joining(separator));
    }

    private static Optional<String> undo(String file, String before, String written, String current) {
        InverseEdit edit = new InverseEdit(parse(file, before), parse(file, written));
        Document now = parse(file, current);
        KeySet keys = KeySet.between(edit.before(), edit.written());
        return edit.applyTo(now, keys, keys.intersect(KeySet.between(edit.written(), now)))
                .map(Document::text);
    }

    private static Document parse(String file, String text) {
        return Document.stored(file, Bytes.utf8(text));
    }
}
