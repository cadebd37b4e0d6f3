package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.attune.model.Bytes;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

final class YamlTextTest {
    @Test
    void anyText_isParsedAsWithTheLibrarysReader() {
        List<String> pieces = List.of(
                "a",
                "b: ",
                ": ",
                "- ",
                " ",
                "  ",
                "\n",
                "\n",
                "\r\n",
                "\r",
                "\u0085",
                "\u2028",
                "\uFEFF",
                "\t",
                "😀",
                "'x'",
                "\"\\u00e4\"",
                "\"",
                "\\",
                "\\x",
                "#",
                "|",
                ">",
                "[",
                "]",
                "{",
                "}",
                ",",
                "&x ",
                "*x",
                "!!int ",
                "!%41",
                "---",
                "...",
                "%YAML 1.1",
                "? ");
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String text = random.ints(random.nextInt(10), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());

            assertThat(listEvents(new YamlText(text))).as(text).isEqualTo(listEvents(new StreamReader(text)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: x\u0001y", "a: 1 # \u0001", "a: '\u007F'", "a: 1\n\u0001"})
    void controlCharacter_isRefused(String text) {
        assertThat(listEvents(new YamlText(text))).last().isEqualTo(ReaderException.class);
    }

    private static List<Object> listEvents(StreamReader reader) {
        List<Object> events = new ArrayList<>();
        Parser parser = new ParserImpl(reader, new LoaderOptions());
        try {
            while (!parser.checkEvent(Event.ID.StreamEnd)) {
                Event event = parser.getEvent();
                events.add(event + locate(event.getStartMark()) + locate(event.getEndMark()));
            }
        } catch (MarkedYAMLException e) {
            events.add(e.getProblem() + locate(e.getProblemMark()));
        } catch (RuntimeException e) {
            events.add(e.getClass());
        }
        return events;
    }

    private static String locate(Mark mark) {
        return " " + mark.getIndex() + ":" + mark.getLine() + ":" + mark.getColumn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: x%s", "a: !!int %s", "a: '%s'", "a: |\n  %s", "a: 1 #%s"})
    void longWord_costsInProportion(String form) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Bytes content = Bytes.utf8(form.formatted("7".repeat(500_000)));
        long before = threads.getCurrentThreadAllocatedBytes();

        Document file = Document.read("a.yaml", content);

        assertThat(file.keys()).containsOnlyKeys("a");
        var unused = YamlTags.findInvalid(file);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100L * content.size());
    }
}
