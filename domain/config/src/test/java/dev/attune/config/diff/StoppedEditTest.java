package dev.attune.config.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoppedEditTest {
    private static final int SEEDS = 300;

    private static @Nullable Document parse(String file, @Nullable String text) {
        return text == null ? null : Document.stored(file, Bytes.utf8(text.replace("\\n", "\n")));
    }

    private static List<StoppedEdit.Repeat> find(
            String file, @Nullable String good, @Nullable String bad, @Nullable String current, @Nullable String next) {
        return new StoppedEdit(parse(file, good), parse(file, bad), text -> text)
                .findRepeats(parse(file, current), parse(file, next));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yaml | k: 10 | k: 99 | k: 12 | {k: 99, m: 1} | ADDS k=99
            a.yaml | k: 10 | k: 99 | k: 10 | k: 15 |
            a.yaml | k: 10 | k: 99 | k: 99 | {k: 99, m: 1} |
            a.yaml | {k: 10, m: 1} | m: 1 | {k: 12, m: 1} | m: 2 | REMOVES k=12
            a.yaml | {k: 10, m: 1} | m: 1 | {k: 10, m: 1} | {k: 15, m: 1} |
            a.yaml | l: [a, b] | l: [a] | l: [a, b] | l: [] | REMOVES l[1]=b
            a.yaml | l: [a, b, c] | l: [a, x] | l: [a, b, c] | l: [a, z, c] |
            a.yaml | l: [a, b, c] | l: [a, x] | l: [a, b, c] | l: [a, z] | REMOVES l[2]=c
            a.yaml | l: [a, b] | l: [a, b, a] | l: [a, b] | l: [a, b, c] |
            a.yaml | l: [a, b, a] | l: [a, a, b] | l: [a, b, a] | l: [a, a, b, c] | CHANGES l
            a.yaml | {in: 0, all: 1} | {all: 1, in: 0} | {in: 0, all: 1} | {all: 2, c: 0, in: 0} | MOVES all=2
            a.yaml | k: 1 | k: 1 # note | k: 1 | k: 2 # note |
            a.yaml | k: 1 | | k: 2 | | REMOVES a.yaml
            a.yaml | k: 1 | | k: 1 | k: 2 |
            a.yaml | | k: 1 | | {k: 1, m: 1} | ADDS k=1
            a.properties | h=a | h=a,dead | h=a | h=a,dead,c | ADDS h=a,dead,c
            a.properties | h=a | h=a,dead | h=a | h=a,c |
            a.properties | h=a,b | h=a | h=a,b | h=a,c | REMOVES h=a,b
            a.conf | pass x; | pass dead; | pass x; | pass   dead; # note | ADDS pass dead;
            a.conf | pass x; | pass dead; | pass x; | # pass dead;\\npass z; |
            a.conf | auth on; | # auth on; | auth on; | # auth on;\\nx 1; | REMOVES auth on;
            a.conf | #include a | #include dead | #include a | #include dead\\nx 2 | ADDS #include dead
            a.conf | a\\nb | a\\n b | a\\nb | a\\n b\\nc | ADDS  b
            a.conf | 允许 甲 | 允许 乙 | 允许 甲 | 允许 乙\\n丙 | ADDS 允许 乙
            a.conf | {sealed:1.k.a~A} | {sealed:1.k.a~B} | {sealed:1.k.a~A} | {sealed:1.k.a~C} | CHANGES a.conf
            a.xml | <a>\\n<b>1</b>\\n</a> | <a>\\n<b>9</b>\\n</a> | <a>\\n<b>1</b>\\n</a> | <a>\\n<b>2</b>\\n</a> |
            """)
    void example_hasTheseRepeats(
            String file, String good, String bad, String current, String next, @Nullable String expected) {
        assertThat(find(file, good, bad, current, next))
                .map(each -> each.action() + " " + each.line())
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void otherEncoding_hidesNothing(String charset) {
        Document good = parse("a.conf", "pass x;\n");
        Document next =
                Document.stored("a.conf", Bytes.wrap("\uFEFFpass dead;\r\n".getBytes(Charset.forName(charset))));

        assertThat(new StoppedEdit(good, parse("a.conf", "pass dead;\n"), text -> text).findRepeats(good, next))
                .map(StoppedEdit.Repeat::line)
                .containsExactly("pass dead;");
    }

    @Test
    void repeat_showsNeitherACiphertextNorAFormerPlaintext() {
        assertThat(find("a.properties", "password=exposed\na=1", "a=1", "password={sealed:1.k.a~A}\na=1", "a=2"))
                .map(StoppedEdit.Repeat::line)
                .containsExactly("password=" + SecretSyntax.MASK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.yaml", "a.properties", "a.conf"})
    void anyEdit_isRepeatedByItself_andNotByItsRevert(String file) {
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Supplier<String> any = () -> format(
                    file, random.ints(1 + random.nextInt(5), 0, 4).boxed().toList());
            String good = any.get();
            String bad = any.get();
            String current = any.get();
            if (good.equals(bad) || current.equals(bad)) continue;

            assertThat(find(file, good, bad, current, "# note\n" + bad))
                    .as("seed %d", seed)
                    .isNotEmpty();
            assertThat(find(file, good, bad, current, "# note\n" + current))
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(find(file, good, bad, good, "# note\n" + good))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.yaml", "a.properties", "a.conf"})
    void otherElements_neitherHideAnEditNorBlockItsRevert(String file) {
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Integer> good = List.of(0, 1, 2, 3, 4, 5);
            List<Integer> bad = new ArrayList<>(good);
            int at = random.nextInt(4);
            switch (random.nextInt(4)) {
                case 0 -> bad.add(at, 9);
                case 1 -> bad.remove(at);
                case 2 -> bad.set(at, 9);
                default -> Collections.swap(bad, at, 4);
            }
            for (List<Integer> base : List.of(good, bad)) {
                List<Integer> next = new ArrayList<>(base);
                if (random.nextBoolean()) next.remove(Integer.valueOf(5));
                for (int left = random.nextInt(4); left > 0; left--) next.add(random.nextInt(next.size()), 10 + left);

                assertThat(find(file, format(file, good), format(file, bad), format(file, good), format(file, next))
                                .isEmpty())
                        .as("seed %d: %s passes after %s", seed, next, bad)
                        .isEqualTo(base.equals(good));
            }
        }
    }

    private static String format(String file, List<Integer> routes) {
        String route = switch (file) {
            case "a.yaml" -> "- {id: rID, uri: uID, strip: 1}\n";
            case "a.properties" -> "r[AT].id=rID\nr[AT].uri=uID\nr[AT].strip=1\n";
            default -> "location rID {\n  pass uID;\n  strip 1;\n}\n";
        };
        return IntStream.range(0, routes.size())
                .mapToObj(at -> route.replace("AT", "" + at).replace("ID", "" + routes.get(at)))
                .collect(Collectors.joining("", file.equals("a.yaml") ? "r:\n" : "", ""));
    }
}
