package dev.attune.facades.openfeature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.flags.Bucketing;
import dev.attune.model.flags.FlagEvaluation;
import dev.attune.model.flags.RuleOperators;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlagSetTest {
    private static final Map<String, ?> ADA =
            Map.of("targetingKey", "ada", "email", "ada@example.org", "version", "v2.1.0");

    private static FlagSet parse(String content) {
        return FlagSet.parse(content, Bucketing.CURRENT);
    }

    private static FlagSet flag(String more) {
        return parse(
                "{\"metadata\": {\"team\": \"shop\"}, \"flags\": {\"f\": {\"variants\": {\"on\": true, \"off\": 0.0}"
                        + more + "}}}");
    }

    private static String evaluated(FlagSet flags, String name) {
        FlagEvaluation found = flags.evaluate(name, ADA);
        if (found instanceof FlagEvaluation.Failure failure) return failure.code() + " " + failure.details();
        FlagEvaluation.Value value = (FlagEvaluation.Value) found;
        return value.value() + " " + value.variant() + " " + value.reason();
    }

    @Test
    void unwantedFlags_areNotParsed() {
        for (String flags : new String[] {"{'a': {}, 'b': {}}", "[{'key': 'a'}, {'key': 'b'}]"}) {
            String content = ("{'flags': " + flags + "}").replace('\'', '"');
            assertThat(FlagSet.parse(content, Bucketing.CURRENT, "b"::equals).names())
                    .containsExactly("b");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[{'var': 'version'}, '=', '2.1.0'] | true",
                "[{'var': 'version'}, '!=', '2.1.0'] | false",
                "[{'var': 'version'}, '<', '2.1.1'] | true",
                "[{'var': 'version'}, '<=', '2.1.0-beta'] | false",
                "[{'var': 'version'}, '>', '2.0.9'] | true",
                "[{'var': 'version'}, '>=', '10.0.0'] | false",
                "[{'var': 'version'}, '^', '2.9.9'] | true",
                "[{'var': 'version'}, '~', '2.9.9'] | false",
                "[{'var': 'version'}, '>=', '2.1'] | true",
                "[{'var': 'version'}, '>', 2] | true",
                "['1.0.0-rc10', '<', '1.0.0-rc9'] | true",
                "[{'var': 'version'}, 'about', '2.1.0'] | false",
                "[{'var': 'email'}, '=', '2.1.0'] | false"
            })
    void versions_areCompared(String rule, boolean holds) {
        String quoted = rule.strip().replace('\'', '"');
        FlagSet flags =
                flag(", \"defaultVariant\": \"off\", \"targeting\": {\"if\": [{\"sem_ver\": " + quoted + "}, \"on\"]}");

        assertThat(evaluated(flags, "f")).isEqualTo(holds ? "true on TARGETING_MATCH" : "0.0 off DEFAULT");
    }

    @Test
    void whatARuleGets_isToldToo() {
        assertThat(evaluated(flag(", \"defaultVariant\": \"on\""), "f")).isEqualTo("true on STATIC");
        assertThat(evaluated(flag(", \"defaultVariant\": \"on\", \"state\": \"DISABLED\""), "f"))
                .isEqualTo("null  DISABLED");
        assertThat(evaluated(flag(""), "f")).isEqualTo("null  DEFAULT");
        assertThat(evaluated(flag(", \"defaultVariant\": \"of\""), "f")).isEqualTo("GENERAL Flag f has no variant of.");
        assertThat(evaluated(flag(""), "g")).isEqualTo("FLAG_NOT_FOUND There is no flag g.");
        assertThat(evaluated(flag(", \"targeting\": {\"nothing\": [1]}"), "f"))
                .startsWith("PARSE_ERROR The rule of flag f fails: ");
    }

    @Test
    void referenceToNothing_isAParseError() {
        assertThat(evaluated(flag(", \"targeting\": {\"if\": [{\"$ref\": \"absent\"}, \"on\", \"off\"]}"), "f"))
                .isEqualTo("PARSE_ERROR The rule of flag f fails: $evaluators has no rule absent.");
    }

    @Test
    void everyOperatorThatAReleaseAccepts_isImplemented() {
        for (String operator : RuleOperators.names())
            assertThat(evaluated(flag(", \"targeting\": {\"" + operator + "\": [1, 2]}"), "f"))
                    .doesNotStartWith("PARSE_ERROR");
    }

    @Test
    void rulesThatGrowExponentially_areStopped() {
        String doubling = "{\"reduce\": [[" + "0,".repeat(60)
                + "0], {\"cat\": [{\"var\": \"accumulator\"}, {\"var\": \"accumulator\"}]}, \"x\"]}";
        StringBuilder shared = new StringBuilder("\"r0\": {\"var\": \"a\"}");
        for (int i = 1; i <= 40; i++)
            shared.append(", \"r%s\": {\"or\": [{\"$ref\": \"r%s\"}, {\"$ref\": \"r%<s\"}]}".formatted(i, i - 1));
        FlagSet references =
                parse("{\"$evaluators\": {" + shared + "}, \"flags\": {\"f\": {\"targeting\": {\"$ref\": \"r40\"}}}}");

        assertThat(evaluated(flag(", \"targeting\": " + doubling), "f"))
                .startsWith("GENERAL")
                .contains("builds a string that is too long");
        assertThat(evaluated(references, "f")).startsWith("PARSE_ERROR").contains("values");
    }

    @Test
    void bucketing_movesUsersUnlessItIsLegacy() {
        String content = "{\"flags\": {\"new-ui\": {\"variants\": {\"on\": true, \"off\": false},"
                + " \"targeting\": {\"fractional\": [[\"on\", 10], [\"off\", 90]]}}}}";

        assertThat(countEnabled(FlagSet.parse(content, Bucketing.CURRENT))).isEqualTo(108);
        assertThat(countEnabled(FlagSet.parse(content, Bucketing.LEGACY))).isEqualTo(110);
    }

    private static long countEnabled(FlagSet flags) {
        return IntStream.range(0, 1_000)
                .mapToObj(user -> flags.evaluate("new-ui", Map.of("targetingKey", "user-" + user)))
                .filter(result -> result instanceof FlagEvaluation.Value value
                        && value.variant().equals("on"))
                .count();
    }

    @Test
    void aRuleThatNamesItself_ends() {
        FlagSet flags =
                parse("{\"$evaluators\": {\"r\": {\"if\": [{\"$ref\": \"r\"}, \"on\", \"off\"]}}, \"flags\": {\"f\": "
                        + "{\"variants\": {\"on\": 1, \"off\": 2}, \"targeting\": {\"$ref\": \"r\"}}}}");

        assertThat(evaluated(flags, "f")).startsWith("PARSE_ERROR");
    }

    @Test
    void sharesOfUsers_areAsLargeAsTheyAreWritten() {
        FlagSet flags = flag(", \"targeting\": {\"fractional\": [[\"on\", 20], [\"off\", 60], [\"on\", 20]]}");

        int on = 0;
        for (int i = 0; i < 10_000; i++)
            if (flags.evaluate("f", Map.of("targetingKey", "user-" + i)) instanceof FlagEvaluation.Value value
                    && value.variant().equals("on")) on++;

        assertThat(on).isBetween(3_850, 4_150);
        assertThat(flags.evaluate("f", Map.of())).as("nobody in particular").isInstanceOf(FlagEvaluation.Value.class);
    }

    @Test
    void flagsThatDiffer_areNamed() {
        FlagSet before = parse("{\"flags\": {\"a\": {\"defaultVariant\": \"on\"}, \"b\": {}, \"c\": {}}}");
        FlagSet now = parse("{\"flags\": {\"a\": {\"defaultVariant\": \"off\"}, \"b\": {}, \"d\": {}}}");

        assertThat(now.findChanged(before)).containsExactly("a", "c", "d");
    }

    private static FlagSet shareRule(int flags, String rule) {
        String definitions = IntStream.range(0, flags)
                .mapToObj(i -> "'f" + i + "': {'targeting': {'$ref': 'r'}}")
                .collect(Collectors.joining(","));
        return parse(("{'$evaluators': {'r': " + rule + "}, 'flags': {" + definitions + "}}")
                .replace('\'', '"')
                .replace("@", "x".repeat(100_000)));
    }

    @Test
    void failures_quoteOnlyTheStartOfALongName() {
        for (String rule : List.of("{'$ref': '@'}", "{'cat': '@'}"))
            assertThat(evaluated(shareRule(2, rule), "f1")).contains("xx…").hasSizeLessThan(300);
    }

    @Test
    void workOnLongStrings_isLimited() {
        assertThat(evaluated(shareRule(1, "{'in': ['@', '@']}"), "f0")).contains("steps");
        assertThat(evaluated(shareRule(1, "{'cat': {'map': [[" + "1,".repeat(30) + "1], '@']}}"), "f0"))
                .contains("too long");
    }

    @Test
    void arrayLiterals_countAsSteps() {
        String rule = "{'some': [[" + "0,".repeat(600) + "0], {'!': [[" + "[],".repeat(600) + "[]]]}]}";

        assertThat(evaluated(shareRule(1, rule), "f0")).contains("steps");
    }

    @Test
    void stepsOfAllFlags_areLimited() {
        assertThat(shareRule(1_000, "{'!': '@'}").evaluateAll(ADA)).hasSize(1_000);
        assertThatThrownBy(() -> shareRule(4_000, "{'!': '@'}").evaluateAll(ADA))
                .hasMessageContaining("all flags");
    }

    @Test
    void changedSharedRule_changesItsFlags() {
        FlagSet flags = shareRule(2, "{'+': [1, 2]}");

        assertThat(flags.findChanged(shareRule(2, "{'+': [1, 2]}"))).isEmpty();
        for (String rule : List.of("{'-': [1, 2]}", "{'+': [1, '2']}", "{'+': [2, 1]}"))
            assertThat(flags.findChanged(shareRule(2, rule))).containsExactly("f0", "f1");
    }
}
