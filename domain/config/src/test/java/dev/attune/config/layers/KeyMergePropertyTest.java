package dev.attune.config.layers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Two sides edit different keys of one list of entries. The merge must give the same text as printing that list with both edits. */
final class KeyMergePropertyTest {
    enum Syntax {
        PROPERTIES,
        YAML,
        JSON,
        TOML
    }

    enum Saved {
        PLAIN,
        CRLF,
        BOM,
        UTF_16
    }

    private enum Edit {
        NONE,
        ADD,
        CHANGE,
        REMOVE
    }

    private record Entry(int number, Edit edit, boolean mine) {}

    @Property(tries = 200, seed = "1")
    void editsOfDifferentKeys_giveTheTextWithBoth(@ForAll long seed, @ForAll Syntax syntax, @ForAll Saved saved) {
        Random random = new Random(seed);
        // Every second entry stays, so that the place of each added one is defined.
        List<Entry> entries = IntStream.range(0, 15)
                .mapToObj(number -> new Entry(
                        number,
                        number % 5 % 2 == 1 ? Edit.NONE : Edit.values()[random.nextInt(4)],
                        random.nextBoolean()))
                .toList();
        Document base = print(entries, syntax, Saved.PLAIN, each -> false);
        Document mine = print(entries, syntax, Saved.PLAIN, Entry::mine);
        Document theirs = print(entries, syntax, saved, each -> !each.mine);
        Document both = print(entries, syntax, saved, each -> true);

        Bytes merged = KeyMerge.merge(base, mine, theirs).orElseThrow();
        assertThat(base.withContent(merged).text()).isEqualTo(both.text());
        assertThat(merged).isEqualTo(both.bytes());
        assertThat(KeyMerge.merge(mine, base, both)).as("the undo of my edits").contains(theirs.bytes());
    }

    private static Document print(List<Entry> entries, Syntax syntax, Saved saved, Predicate<Entry> applied) {
        List<String> sections = new ArrayList<>();
        for (int from = 0; from < entries.size(); from += 5) {
            List<String> lines = entries.subList(from, from + 5).stream()
                    .filter(each -> each.edit != (applied.test(each) ? Edit.REMOVE : Edit.ADD))
                    .map(each ->
                            print(syntax, "k" + each.number, each.edit == Edit.CHANGE && applied.test(each) ? 2 : 1))
                    .toList();
            sections.add(
                    switch (syntax) {
                        case PROPERTIES -> "# section " + from + "\n" + String.join("", lines);
                        case YAML -> "s" + from + ":\n" + String.join("", lines);
                        case TOML -> "[s" + from + "]\n" + String.join("", lines);
                        case JSON -> "  \"s" + from + "\": {\n" + String.join(",\n", lines) + "\n  }";
                    });
        }
        String text =
                syntax == Syntax.JSON ? "{\n" + String.join(",\n", sections) + "\n}\n" : String.join("\n", sections);
        return Document.stored(
                "a." + syntax.name().toLowerCase(Locale.ROOT),
                switch (saved) {
                    case PLAIN -> Bytes.utf8(text);
                    case CRLF -> Bytes.utf8(text.replace("\n", "\r\n"));
                    case BOM -> Bytes.utf8("\uFEFF" + text);
                    case UTF_16 -> Bytes.wrap(text.getBytes(StandardCharsets.UTF_16));
                });
    }

    private static String print(Syntax syntax, String key, int value) {
        return switch (syntax) {
            case PROPERTIES, TOML -> "# about " + key + "\n" + key + " = " + value + "\n";
            case YAML -> "  # about " + key + "\n  " + key + ":\n    size: " + value + " # units\n";
            case JSON -> "    \"" + key + "\": {\n      \"size\": " + value + "\n    }";
        };
    }
}
