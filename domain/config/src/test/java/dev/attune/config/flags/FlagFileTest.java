package dev.attune.config.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.ParseLimits;
import dev.attune.model.Bytes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FlagFileTest {
    private static final String TEXT = """
            {
              "$evaluators": {"staff": {"ends_with": [{"var": "email"}, "@example.com"]}},
              "flags": {
                "checkout": {
                  "state": "ENABLED",
                  "variants": {"on": true, "off": false},
                  "defaultVariant": "off",
                  "targeting": {"if": [{"$ref": "staff"}, "on", {">": [{"var": "age"}, 1.50]}, "off"]}
                },
                "checkout.v2": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "on"},
                "theme": {"state": "ENABLED", "variants": {"a": "a", "b": "b", "c": "c"}, "defaultVariant": "c"}
              }
            }
            """;
    private final FlagFile file = parse(TEXT);

    private static FlagFile parse(String text) {
        return FlagFile.parse(Bytes.utf8(text), ParseLimits.DEFAULT);
    }

    private static String serving(FlagFile file, String name) {
        FlagFileValidator.validate(file.document());
        return FlagWords.summarize(file.require(name));
    }

    @Test
    void offAndOn_restoreTheText_withAnyLineEnd() {
        for (String text : List.of(TEXT, "\uFEFF" + TEXT.replace("\n", "\r\n"))) {
            FlagFile off = parse(text).switchOff("checkout", null);
            assertThat(serving(off, "checkout")).isEqualTo("off");
            assertThat(off.require("checkout").isOff()).isTrue();
            assertThat(off.switchOn("checkout", null).document().bytes()).isEqualTo(Bytes.utf8(text));
        }
        FlagFile plain = file.switchOff("checkout.v2", null);
        assertThat(plain.require("checkout.v2").defaultVariant()).isEqualTo("off");
        assertThat(plain.switchOn("checkout.v2", null).document().text()).isEqualTo(TEXT);
    }

    @Test
    void offWithoutAnOffVariant_asksOnce() {
        assertThatThrownBy(() -> file.switchOff("theme", null)).hasMessageContaining("means off: a, b, c");
        FlagFile on = file.switchOff("theme", "a").switchOn("theme", null);
        assertThat(serving(on, "theme")).isEqualTo("c");
        assertThat(serving(on.switchOff("theme", null), "theme")).isEqualTo("a");
    }

    @Test
    void disabledFlag_isNotOff_untilItIsSwitchedOff() {
        FlagFile disabled = parse(TEXT.replace("ENABLED", "DISABLED"));
        assertThat(disabled.require("checkout").isOff()).isFalse();
        assertThat(serving(disabled.switchOff("checkout", null), "checkout")).isEqualTo("off");
        assertThat(disabled.onlySwitchesOff(file, List.of())).isFalse();
    }

    @Test
    void onlySwitchesOff_holdsForNothingElse() {
        FlagFile off = file.switchOff("checkout", null).switchOff("theme", "b");
        assertThat(off.onlySwitchesOff(file, List.of())).isTrue();
        assertThat(file.onlySwitchesOff(off, List.of())).isFalse();
        assertThat(file.onlySwitchesOff(file, List.of())).isFalse();
        assertThat(off.remove("checkout.v2").onlySwitchesOff(file, List.of())).isFalse();
        assertThat(parse(off.document().text().replace("@example", "@other")).onlySwitchesOff(file, List.of()))
                .isFalse();
    }

    @Test
    void percentage_keepsTheRules_andItsDecimals() {
        FlagFile half = file.setPercentage("checkout", null, new BigDecimal("0.5"));
        assertThat(half.readRules("checkout"))
                .endsWith("1.50]}, \"off\", {\"fractional\": [[\"on\", 5], [\"off\", 995]]}]}");
        assertThat(serving(half, "checkout")).startsWith("staff → on; ").endsWith("; on 0.5% · off 99.5%");
        assertThat(half.require("checkout").shares()).isEqualTo(Map.of("on", 0.005, "off", 0.995));

        FlagFile all = half.setPercentage("checkout", null, new BigDecimal(100));
        assertThat(all.require("checkout").defaultVariant()).isEqualTo("on");
        assertThat(all.setPercentage("checkout", null, new BigDecimal("0.5"))
                        .document()
                        .text())
                .isEqualTo(half.document().text());
        assertThat(serving(
                        half.switchOff("checkout", null).setPercentage("checkout", null, BigDecimal.TEN), "checkout"))
                .isEqualTo("off");
    }

    @Test
    void weightsOfZero_serveTheDefault() {
        FlagFile zero = file.setRules("checkout.v2", "{\"fractional\": [[\"on\", 0], [\"off\", 0]]}");
        assertThat(serving(zero, "checkout.v2")).isEqualTo("on");
        assertThat(zero.require("checkout.v2").isOff()).isFalse();
    }

    @Test
    void anyPercentages_moveOnlyTheUsersWhoMustMove() {
        Random random = new Random(1);
        for (String start : List.of("", "{\"fractional\": [{\"var\": \"id\"}, [\"c\"], [\"a\"], [\"b\"]]}")) {
            FlagFile before = file.setRules("theme", start).setPercentage("theme", "a", BigDecimal.ONE);
            for (int step = 0; step < 100; step++) {
                String variant = List.of("a", "b", "c").get(random.nextInt(3));
                BigDecimal percent = BigDecimal.valueOf(random.nextInt(1001), 1 + random.nextInt(3));
                FlagFile after = before.setPercentage("theme", variant, percent);
                double share = after.require("theme").shares().getOrDefault(variant, 0.0);
                assertThat(FlagWords.formatShare(share))
                        .isEqualTo(percent.stripTrailingZeros().toPlainString() + "%");
                boolean raised = share >= before.require("theme").shares().getOrDefault(variant, 0.0);
                for (int user = 0; user < 200; user++) {
                    long hash = Integer.toUnsignedLong(random.nextInt());
                    String was = assign(before, hash);
                    String now = assign(after, hash);
                    if (!was.equals(now)) assertThat(raised ? now : was).isEqualTo(variant);
                }
                before = after;
            }
        }
    }

    /** The arithmetic of flagd. */
    private static String assign(FlagFile file, long hash) {
        Split split = Split.read(file.require("theme").rules().rule()).orElseThrow();
        long position = (hash * split.total()) >>> Integer.SIZE;
        for (Split.Bucket each : split.buckets()) {
            position -= each.weight();
            if (position < 0) return each.variant();
        }
        throw new AssertionError(split);
    }

    @Test
    void replaceRemoveAndCreate_touchNoOtherFlag() {
        FlagFile changed = file.setPercentage("checkout", null, BigDecimal.TEN);
        assertThat(changed.replace("checkout", file.readDefinition("checkout").orElseThrow())
                        .document()
                        .text())
                .isEqualTo(TEXT);
        assertThat(file.remove("checkout").flags()).extracting(Flag::name).containsExactly("checkout.v2", "theme");
        assertThat(file.require("checkout").listSharedRules()).containsExactly("staff");
        Flag created = parse("").create("new \"ui\"", Map.of(), "A test").require("new \"ui\"");
        assertThat(created.isOff()).isTrue();
        assertThat(created.description()).isEqualTo("A test");
        assertThatThrownBy(() -> file.create("theme", Map.of(), "")).hasMessageContaining("already exists");
    }
}
