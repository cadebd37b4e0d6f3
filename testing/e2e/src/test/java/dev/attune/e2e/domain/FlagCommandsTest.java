package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A flag is one unit for its own commands, and for those of files. */
final class FlagCommandsTest extends SharedNodeFixture {
    private static String flag(String variant, String targeting) {
        return """
                {
                      "state": "ENABLED",
                      "variants": {"on": true, "off": false},
                      "defaultVariant": "%s",
                      "targeting": %s
                    }""".formatted(variant, targeting);
    }

    private static String file(String checkout, String second) {
        return "{\n  \"flags\": {\n    \"checkout\": " + flag(checkout, "{}") + ",\n    \"checkout.v2\": "
                + flag(second, "{}") + "\n  }\n}\n";
    }

    @Test
    void lifeOfAFlag_hasTheSameWordsInItsHistory() {
        assertThat(ok("flag create life new-ui --description Redesign")).contains("new-ui serves: off");
        ok("flag create life new-ui.v2");
        assertThat(ok("flag percent life new-ui 0.5%")).contains("new-ui serves: on 0.5% · off 99.5%");
        assertThat(ok("flag off life new-ui")).contains("serves: off (when it is on: on 0.5% · off 99.5%)");
        assertThat(ok("flag off life new-ui")).contains("no change of life/flags/flags.json since release 4");
        ok("flag on life new-ui");
        assertThat(ok("flag show life new-ui")).contains("new-ui: Redesign", "on 0.5% · off 99.5%");
        assertThat(ok("diff life/flags/flags.json --keys")).containsPattern("flags.new-ui +off +on 0.5% · off 99.5%");
        assertThat(ok("history life --key flags.new-ui"))
                .contains("on 0.5% · off 99.5%")
                .doesNotContain("fractional", "new-ui.v2");

        ok("flag remove life new-ui");
        assertThat(ok("flag list life")).containsPattern("new-ui.v2 +off").doesNotContain("new-ui ");
    }

    @Test
    void mistakes_nameWhatIsExpected() {
        ok("flag create wrong/shop theme --variant plain --variant dark --variant size=large");
        assertThat(exits(2, "flag off wrong/shop theme")).contains("--variant", "means off: plain, dark, size");
        assertThat(exits(2, "flag percent wrong/shop theme 0,5 --variant dark")).contains("such as 0.5");
        assertThat(exits(2, "flag percent wrong/shop theme 101 --variant dark")).contains("0 to 100");
        assertThat(exits(3, "flag off wrong/shop them")).contains("no flag them");
        assertThat(ok("flag off wrong/shop theme --variant dark")).contains("theme serves: dark");
        assertThat(ok("get wrong/shop/flags.json")).doesNotContain("DISABLED");
    }

    @Test
    void promotionAndRemoval_leaveAFlagThatBeginsAlike() {
        put("alike-to/flags/flags.json", file("off", "off"));
        put("alike-from/flags/flags.json", file("on", "on"));

        ok("promote alike-from/flags/flags.json alike-to --key flags.checkout");
        assertThat(ok("get alike-to/flags/flags.json").strip())
                .isEqualTo(file("on", "off").strip());

        ok("unset alike-to/flags/flags.json flags.checkout");
        assertThat(ok("flag list alike-to")).containsPattern("checkout.v2 +off").doesNotContain("checkout ");
        exits(3, "unset alike-to/flags/flags.json flags.checkout");

        ok("promote alike-from/flags/flags.json alike-to --key flags.checkout.defaultVariant");
        assertThat(ok("flag list alike-to")).containsPattern("checkout.v2 +off").containsPattern("checkout +on");

        ok("flag remove alike-to checkout.v2");
        ok("promote alike-from/flags/flags.json alike-to --key flags.checkout.v2");
        assertThat(ok("flag list alike-to")).containsPattern("checkout.v2 +on");

        ok("promote alike-from/flags/flags.json alike-new --key flags.checkout.v2");
        assertThat(ok("flag list alike-new")).containsPattern("checkout.v2 +on").doesNotContain("checkout ");
    }

    @Test
    void sharedRule_goesWithItsFlag_andCannotBeMissing() {
        put("rule-to/flags/flags.json", file("off", "off"));
        put("rule-from/flags/flags.json", """
                {"$evaluators": {"staff": {"or": [{"$ref": "staff.eu"}, false]}, "staff.eu": {"var": "eu"}, "other": {"var": "x"}},
                 "flags": {"banner": %s}}""".formatted(flag("off", "{\"if\": [{\"$ref\": \"staff\"}, \"on\"]}")));

        ok("promote rule-from/flags/flags.json rule-to --key flags.banner");

        assertThat(ok("get rule-to/flags/flags.json"))
                .contains("\"staff.eu\":", "checkout.v2")
                .doesNotContain("other");
        assertThat(exits(2, "unset rule-to/flags/flags.json $evaluators.staff")).contains("no such shared rule");
    }

    @Test
    void apply_keepsAManualEditOfAFlag_untilTheSourceChangesThatFlag() throws Exception {
        String apply = "apply merged " + directory.resolve("source");
        write("source/shop/default/flags.json", file("on", "on"));
        ok(apply);
        ok("flag percent merged/shop checkout.v2 10");
        ok("flag create merged/shop checkout.v3");

        write("source/shop/default/flags.json", file("off", "on"));
        ok(apply);
        assertThat(ok("flag list merged/shop"))
                .containsPattern("checkout +off")
                .containsPattern("checkout.v2 +on 10%")
                .containsPattern("checkout.v3 +off");

        write("source/shop/default/flags.json", file("off", "off"));
        ok(apply);
        assertThat(ok("flag list merged/shop"))
                .containsPattern("checkout.v2 +off")
                .contains("checkout.v3");
    }
}
