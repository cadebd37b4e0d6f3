package dev.attune.cli.command.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PastTimeTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2027-01-01T02:49:00+01:00[Europe/Berlin]");
    private static final long SEED = Long.getLong("attune.seed", 1);

    private static PastTime parse(String text, ZonedDateTime now) {
        return PastTime.parse("--to", text, now);
    }

    @ParameterizedTest
    @CsvSource({
        "02:00, 2027-01-01T01:00:00Z",
        "2:00:30, 2027-01-01T01:00:30Z",
        "23:30, 2026-12-31T22:30:00Z",
        "12:10am, 2026-12-31T23:10:00Z",
        "1:00 utc, 2027-01-01T01:00:00Z",
        "20:00 America/New_York, 2027-01-01T01:00:00Z",
        "90m, 2027-01-01T00:19:00Z",
        "1h30m, 2027-01-01T00:19:00Z",
        "2 weeks ago, 2026-12-18T01:49:00Z",
        "Yesterday 1:00 PM, 2026-12-31T12:00:00Z",
        "2026-12-24, 2026-12-23T23:00:00Z",
        "2026-12-24 18:00:00 +0800, 2026-12-24T10:00:00Z"
    })
    void commonForms_areUnderstood(String text, Instant expected) {
        assertThat(parse(text, NOW).instant()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "3",
                "1M",
                "1.5h",
                "25:00",
                "13:00am",
                "2026-02-30",
                "01/02/2026",
                "2026-03-29 02:30",
                "today 03:00",
                "99999w"
            })
    void unclearImpossibleOrFutureTime_isRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(text, NOW)).withMessageStartingWith("--to: ");
    }

    @Test
    void repeatedHour_meansItsLastOccurrence_andShowsWhich() {
        ZonedDateTime now = ZonedDateTime.parse("2026-10-25T02:15:00+01:00[Europe/Berlin]");
        assertThat(parse("02:30", now).describe())
                .isEqualTo("2026-10-25 02:30:00 +02:00 (Europe/Berlin), 45 minutes ago");
        assertThat(parse("02:10", now).describe())
                .isEqualTo("2026-10-25 02:10:00 +01:00 (Europe/Berlin), 5 minutes ago");
    }

    @Test
    void randomTimes_areReadBackInEveryZone_andTyposFailCleanly() {
        Random random = new Random(SEED);
        List<String> zones = ZoneId.getAvailableZoneIds().stream().sorted().toList();
        for (int i = 0; i < 3_000; i++) {
            ZonedDateTime now = NOW.plusSeconds(random.nextInt(40_000_000))
                    .withZoneSameInstant(ZoneId.of(zones.get(random.nextInt(zones.size()))));
            int seconds = random.nextInt(80_000);
            ZonedDateTime then = now.minusSeconds(seconds);
            String what = "seed " + SEED + ": " + then + " at " + now;
            String printed = parse(seconds + "s", now).describe().split(" \\(", -1)[0];
            for (String text : List.of(
                    printed,
                    then.toInstant().toString(),
                    then.toOffsetDateTime().toString()))
                assertThat(parse(text, now).instant()).as(what).isEqualTo(then.toInstant());
            ZonedDateTime byClock = parse(then.toLocalTime().toString(), now).time();
            assertThat(byClock).as(what).isBetween(then, now);
            assertThat(byClock.toLocalTime()).as(what).isEqualTo(then.toLocalTime());

            StringBuilder typo = new StringBuilder(printed.substring(random.nextInt(12)));
            typo.setCharAt(random.nextInt(typo.length()), (char) (' ' + random.nextInt(95)));
            try {
                assertThat(parse(typo.toString(), now).time()).as(what).isBeforeOrEqualTo(now);
            } catch (IllegalArgumentException e) {
                assertThat(e).as(what).hasMessageStartingWith("--to: ");
            }
        }
    }
}
