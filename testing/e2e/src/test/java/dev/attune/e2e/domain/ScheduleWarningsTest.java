package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A write names the scheduled changes of its keys and flags, and no others. */
final class ScheduleWarningsTest extends VotingFixture {
    private static final String WARNING = "is scheduled to set";

    @Test
    void killSwitch_namesTheLaunchOfItsFlag() throws Exception {
        String flags = environment + "/orders/flags.json";
        String flag = """
                {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off", "targeting": {"if": [true, "on", "off"]}}""";
        put(flags, "{\"flags\": {\"pay\": " + flag + ", \"pay.later\": " + flag + "}}");
        String launch = create("flags.json:flags.pay.defaultVariant=on");
        schedule(launch);

        assertThat(exits(0, "set " + flags + " flags.pay.later.defaultVariant on"))
                .doesNotContain(WARNING);
        assertThat(exits(0, "unset " + flags + " flags.pay.targeting --emergency -m outage"))
                .contains(
                        WARNING + " flags.pay at", "attune change schedule " + environment + " " + launch, "conflict");
        assertThat(exits(0, "set " + flags + " flags.pay.defaultVariant off")).contains(WARNING);

        ok("change schedule " + environment + " " + launch);
        assertThat(exits(0, "set " + flags + " flags.pay.state DISABLED")).doesNotContain(WARNING);
    }

    @Test
    void secondStepOfAKey_isToldOfTheConflict() throws Exception {
        String first = create("app.properties:size=10");
        String second = create("app.properties:size=50");
        assertThat(schedule(first)).doesNotContain(WARNING);

        assertThat(schedule(second)).contains(first + " " + WARNING + " size", "conflict");
        for (String write :
                List.of("set FILE size 7 --submit", "set FILE size 7 --dry-run", "rollback FILE", "file delete FILE"))
            assertThat(exits(0, write.replace("FILE", file))).as(write).contains(first + " " + WARNING, "conflict");
    }

    @Test
    void otherKeysAndEnvironments_andTheChangeItself_stayQuiet() throws Exception {
        String id = create("app.properties:size=10");
        schedule(id);
        put("other-" + file, "size=1\n");

        assertThat(exits(0, "set other-" + file + " size 2")).doesNotContain(WARNING);
        assertThat(exits(0, "set " + file + " log debug")).doesNotContain(WARNING);
        assertThat(exits(0, "change release " + environment + " " + id)).doesNotContain(WARNING);
    }

    private String create(String edit) throws Exception {
        List<String> earlier = changes(environment, "APPROVED");
        ok("change create " + environment + " --submit --set orders/" + edit);
        return changes(environment, "APPROVED").stream()
                .filter(id -> !earlier.contains(id))
                .findFirst()
                .orElseThrow();
    }

    private String schedule(String id) {
        return exits(
                0,
                "change schedule " + environment + " " + id + " --at "
                        + Instant.now().plus(Duration.ofDays(1)).getEpochSecond());
    }
}
