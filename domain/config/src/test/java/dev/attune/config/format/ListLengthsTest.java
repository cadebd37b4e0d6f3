package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ListLengthsTest {
    private static String list(int length) {
        return length == 0 ? "a:\n  hosts: []\n" : "a:\n  hosts:\n" + "    - {name: x, port: 1}\n".repeat(length);
    }

    private static List<ListLengths.Change> compare(String before, String after) {
        return ListLengths.findDrastic(parse(before), parse(after));
    }

    private static Map<String, String> parse(String yaml) {
        return Objects.requireNonNull(Document.stored("a.yaml", Format.YAML, Bytes.utf8(yaml), ParseLimits.DEFAULT)
                .keys());
    }

    @ParameterizedTest
    @CsvSource({"3,0", "20,40", "120,240", "20,10", "21,1"})
    void drasticChange_isFound_withBothLengths(int before, int after) {
        assertThat(ListLengths.mayDiffer(Bytes.utf8(list(before)), Bytes.utf8(list(after))))
                .isTrue();
        assertThat(compare(list(before), list(after)))
                .containsExactly(new ListLengths.Change("a.hosts", before, after));
    }

    @ParameterizedTest
    @CsvSource({"2,0", "0,100", "19,1", "19,100", "20,39", "20,11"})
    void ordinaryChange_isQuiet(int before, int after) {
        assertThat(compare(list(before), list(after))).isEmpty();
    }

    @Test
    void removedOrRenamedList_isQuiet() {
        assertThat(compare(list(30), list(30).replace("hosts", "servers"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"---\n", "title: a, b\n", "ports: [1, 2]\n"})
    void otherEditInTheSameWrite_hidesNothing(String added) {
        assertThat(ListLengths.mayDiffer(Bytes.utf8("a:\n  - x\n  - y\n  - z\n"), Bytes.utf8(added + "a: []\n")))
                .isTrue();
    }

    @Test
    void changedValue_needsNoParse() {
        assertThat(ListLengths.mayDiffer(
                        Bytes.utf8(list(30)), Bytes.utf8(list(30).replaceFirst("port: 1", "port: -1"))))
                .isFalse();
    }
}
