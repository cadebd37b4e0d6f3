package dev.attune.config.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeFinderTest {
    /** Each word is a release of the source (s) or the target (t) with its value. A dash lacks the key, and a tilde is pruned. */
    @ParameterizedTest
    @CsvSource(textBlock = """
                    s8 t8 s12, copied
                    t8 s8 s12 s14, copied
                    s8 s12 t8, copied
                    s8 t8 s12 t12 s8, copied
                    s8 t8 s12 s14 t12, copied
                    s8 t8 s12 t12 t8 s14, copied
                    s8 t8 t20 s20 s12, copied
                    s5 t8, always-differed
                    s5 t8 s6 t9, always-differed
                    s8 t8 t20, changed-in-target
                    t8 t20 s8, changed-in-target
                    s8 t8 s12 t12 t8, changed-in-target
                    s8 t8 s12 t12 t8 s12 s12, changed-in-target
                    s8 t8 t20 s12, changed-in-both
                    s8 t8 s12 t20, changed-in-both
                    s- t- s1, copied
                    s1 t-, always-differed
                    t- s1, always-differed
                    s- s1 t-, always-differed
                    s1 t1 s-, copied
                    s- t1, always-differed
                    s1 t2 s-, always-differed
                    s- t- t1, changed-in-target
                    s1 t1 t-, changed-in-target
                    s1 t1 t- s2, changed-in-both
                    s- t- s1 t2, changed-in-both
                    s~ t~ s8 t8 s12, copied
                    s~ t8 s12, history-incomplete
                    s8 t~ s12 t~ t8, history-incomplete
                    s8 t~ s12 t12 t8 s14, copied
                    """)
    void difference_isCopiedOnlyIfTheSourceHasChangedIt(String releases, String expected) {
        Deque<ChangeFinder.State> source = new ArrayDeque<>();
        Deque<ChangeFinder.State> target = new ArrayDeque<>();
        List<String> words = List.of(releases.split(" ", -1));
        for (int i = 0; i < words.size(); i++) {
            String side = words.get(i).substring(0, 1);
            String value = words.get(i).substring(1);
            if (value.equals("~")) continue;
            boolean first = words.subList(0, i).stream().noneMatch(each -> each.startsWith(side));
            (side.equals("s") ? source : target)
                    .push(new ChangeFinder.State(i, first, value.equals("-") ? Map.of() : holding("key", value)));
        }

        KeepReason kept = new ChangeFinder(source.iterator(), target.iterator())
                .findKept(List.of("key"))
                .get("key");

        assertThat(kept == null ? "copied" : kept.word()).isEqualTo(expected);
    }

    @Test
    void renamedKey_isCopiedOnlyIfItsValueWasTheSame() {
        assertThat(findAfterRename("qa-db")).isEmpty();
        assertThat(findAfterRename("prod-db")).containsOnlyKeys("url", "db.url");
    }

    private static Map<String, KeepReason> findAfterRename(String targetValue) {
        var source = List.of(
                new ChangeFinder.State(3, false, holding("db.url", "qa-db")),
                new ChangeFinder.State(1, true, holding("url", "qa-db")));
        var target = List.of(new ChangeFinder.State(2, true, holding("url", targetValue)));
        return new ChangeFinder(source.iterator(), target.iterator()).findKept(List.of("url", "db.url"));
    }

    private static Map<String, Map<String, String>> holding(String key, String value) {
        return Map.of(key, Map.of("", value));
    }
}
