package dev.attune.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SpellCheckerTest {
    private static final List<String> NAMES = List.of("billing", "orders", "prod", "staging");

    @Test
    void typingMistake_findsItsName() {
        for (String word : List.of("ordrs", "odrers", "ORDERS", "orderss", "ord"))
            assertThat(SpellChecker.findNearest(word, NAMES)).as(word).contains("orders");
    }

    @Test
    void unrelatedOrVeryShortWord_findsNothing() {
        for (String word : List.of("payments", "dev", "p", ""))
            assertThat(SpellChecker.findNearest(word, NAMES)).as(word).isEmpty();
    }

    @Test
    void description_listsTheThreeNearest() {
        assertThat(SpellChecker.describeNearest("stagin", NAMES)).startsWith("; nearest names: staging, ");
        assertThat(SpellChecker.describeNearest("stagin", NAMES).split(",", -1)).hasSize(3);
        assertThat(SpellChecker.describeNearest("stagin", List.of())).isEmpty();
    }
}
