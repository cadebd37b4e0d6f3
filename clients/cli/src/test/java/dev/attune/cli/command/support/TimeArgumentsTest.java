package dev.attune.cli.command.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeArgumentsTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2027-01-01T02:49:00+01:00[Europe/Berlin]");
    private static final long SEED = Long.getLong("attune.seed", 1);

    private final List<String> messages = new ArrayList<>();

    private TimeArguments at(ZonedDateTime now) {
        return new TimeArguments(now, messages::add);
    }

    private Instant parse(String text, ZonedDateTime now) {
        return at(now).readPast("--to", text);
    }

    @ParameterizedTest
    @CsvSource({
        "02:00, 2027-01-01T01:00:00Z",
        "2:00:30, 2027-01-01T01:00:30Z",
        "23:30, 2026-12-31T22:30:00Z",
        "12:10am, 2026-12-31T23:10:00Z",
        "1:00 utc, 2027-01-01T01:00:00Z",
        "20:00 America/New_York, 2027-01-01T01:00:00Z",
        "2am, 2027-01-01T01:00:00Z",
        "12 PM, 2026-12-31T11:00:00Z",
        "8pm EST, 2027-01-01T01:00:00Z",
        "2:00\u202fAM, 2027-01-01T01:00:00Z",
        "now, 2027-01-01T01:49:00Z",
        "now-6h, 2026-12-31T19:49:00Z",
        "1798761600, 2027-01-01T00:00:00Z",
        "1798761600.25, 2027-01-01T00:00:00.250Z",
        "1798761600250000000, 2027-01-01T00:00:00.250Z",
        "2026/12/24 18:00:00, 2026-12-24T17:00:00Z",
        "90m, 2027-01-01T00:19:00Z",
        "1h30m, 2027-01-01T00:19:00Z",
        "2 weeks ago, 2026-12-18T01:49:00Z",
        "Yesterday 1:00 PM, 2026-12-31T12:00:00Z",
        "2026-12-24, 2026-12-23T23:00:00Z",
        "2026-12-24 18:00:00 +0800, 2026-12-24T10:00:00Z"
    })
    void commonForms_areUnderstood(String text, Instant expected) {
        assertThat(parse(text, NOW)).isEqualTo(expected);
        assertThat(messages).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "3",
                "1M",
                "now-1M",
                "now-1d/d",
                "now+1h",
                "now-1h ago",
                "20261224",
                "202612241800",
                "20260230T000000Z",
                "2 UTC",
                "13pm",
                "02:00 CST",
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
    void repeatedHour_meansItsLastOccurrence_andWarnsIfBothHavePassed() {
        ZonedDateTime now = ZonedDateTime.parse("2026-10-25T02:15:00+01:00[Europe/Berlin]");

        assertThat(parse("02:30", now)).isEqualTo("2026-10-25T00:30:00Z");
        assertThat(messages).isEmpty();
        assertThat(parse("02:10", now)).isEqualTo("2026-10-25T01:10:00Z");
        assertThat(messages).singleElement().asString().contains("occurs twice", "'2026-10-25 02:10:00 +02:00'");
    }

    @Test
    void timeOfAnotherZone_isDescribedInTheLocalOne() {
        assertThat(at(NOW).describe(parse("01:00 UTC", NOW)))
                .isEqualTo("2027-01-01 02:00:00 +01:00 (Europe/Berlin), 49 minutes ago");
    }

    @Test
    void timesOfTheServer_areLocalized_butNotThoseThatUsersWrote() {
        ZoneId zone = NOW.getZone();
        String own = "Sale until 2027-01-01T01:00:00Z";

        assertThat(TimeFormatter.localizeSentence("2027-01-01 01:00:00Z pinned until 2027-01-01T05:00:00.250Z.", zone))
                .isEqualTo("2027-01-01 02:00:00 pinned until 2027-01-01 06:00:00.");
        assertThat(TimeFormatter.localizeMessage(own, zone)).isEqualTo(own);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Roll back to TIME (change 3)",
                "releases are frozen until TIME: Holidays",
                "Change 3 was approved for TIME. Release it as requested",
                "TIME pool r1-914c6e40 changes pool.size from 2 to 4"
            })
    void messageOfTheServer_isLocalized(String message) {
        assertThat(TimeFormatter.localizeMessage(message.replace("TIME", "2027-01-01T01:00:00Z"), NOW.getZone()))
                .isEqualTo(message.replace("TIME", "2027-01-01 02:00:00"));
    }

    @ParameterizedTest
    @CsvSource({
        "2am, 2027-01-02T01:00:00Z",
        "3am, 2027-01-01T02:00:00Z",
        "tomorrow 3am, 2027-01-02T02:00:00Z",
        "2h, 2027-01-01T03:49:00Z",
        "now+2h, 2027-01-01T03:49:00Z",
        "2020-01-01T00:00:00Z, 2020-01-01T00:00:00Z",
        "'', ''"
    })
    void schedule_looksForward(String text, String expected) {
        assertThat(at(NOW).readSchedule("--at", text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "today, is in the past",
        "2h ago, is in the past",
        "2027-10-31 02:30, occurs twice",
        "02:30, clocks go forward"
    })
    void pastOrUnclearSchedule_isRefused(String text, String reason) {
        ZonedDateTime now = ZonedDateTime.parse("2027-03-28T01:00:00+01:00[Europe/Berlin]");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> at(now).readSchedule("--at", text))
                .withMessageContaining(reason);
    }

    @Test
    void periods_mayReachIntoTheFuture() {
        assertThat(at(NOW).readBoundary("--freeze", "01:00")).isEqualTo("2027-01-01T00:00:00Z");
        assertThat(at(NOW).readBoundary("--freeze", "18:00")).isEqualTo("2027-01-01T17:00:00Z");
        assertThatIllegalArgumentException().isThrownBy(() -> at(NOW).readBoundary("--freeze", "2h"));
        assertThat(at(NOW).readFilter("--to", "tomorrow")).isEqualTo("2027-01-01T23:00:00Z");
        assertThat(messages).containsExactly("--to is 2027-01-02 00:00:00 +01:00 (Europe/Berlin)");
    }

    @Test
    void everyPrintedTime_isReadBackExactly() {
        forRandomTimes((then, now) -> {
            for (String text : listPrintedForms(then, now))
                assertThat(parse(text, now))
                        .as("seed %s: %s at %s", SEED, text, now)
                        .isEqualTo(then.toInstant());
        });
        assertThat(messages).isEmpty();
    }

    @Test
    void clockTime_isItsLastOccurrence_andNeverSilentlyAnother() {
        forRandomTimes((then, now) -> {
            int before = messages.size();
            String what = "seed " + SEED + ": " + then + " at " + now;

            ZonedDateTime read = parse(then.toLocalTime().toString(), now).atZone(now.getZone());

            assertThat(read).as(what).isBetween(then, now);
            assertThat(read.toLocalTime()).as(what).isEqualTo(then.toLocalTime());
            if (!read.isEqual(then)) assertThat(messages).as(what).hasSize(before + 1);
        });
        assertThat(messages).as("warnings of repeated hours").isNotEmpty();
    }

    @Test
    void typo_isAPastTimeOrFailsCleanly() {
        Random random = new Random(SEED);
        forRandomTimes((then, now) -> {
            List<String> forms = listPrintedForms(then, now);
            String text = forms.get(random.nextInt(forms.size()));
            StringBuilder typo =
                    new StringBuilder(text.substring(random.nextBoolean() ? 0 : random.nextInt(text.length())));
            typo.setCharAt(random.nextInt(typo.length()), (char) (' ' + random.nextInt(95)));
            String what = "seed " + SEED + ": " + typo;
            try {
                assertThat(parse(typo.toString(), now)).as(what).isBeforeOrEqualTo(now.toInstant());
            } catch (IllegalArgumentException e) {
                assertThat(e).as(what).hasMessageStartingWith("--to: ");
            }
        });
    }

    /** Returns a time as in a table, a heading, the console, JSON, a tuning decision, the name of a backup, and Grafana. */
    private List<String> listPrintedForms(ZonedDateTime then, ZonedDateTime now) {
        Instant instant = then.toInstant();
        return List.of(
                TimeFormatter.show(then),
                at(now).describe(instant),
                TimeFormatter.showWithOffset(then).replace(" -", " −"),
                instant.toString(),
                then.toOffsetDateTime().toString(),
                instant.toString().replace('T', ' '),
                instant.toString().replaceAll("[-:]", ""),
                Long.toString(instant.toEpochMilli()),
                "now-" + (now.toEpochSecond() - then.toEpochSecond()) + "s");
    }

    /** Passes a time and a later "now" in random zones. Half of the times are near a change of the clocks, if the zone has one. */
    private static void forRandomTimes(BiConsumer<ZonedDateTime, ZonedDateTime> check) {
        Random random = new Random(SEED);
        List<String> zones = ZoneId.getAvailableZoneIds().stream().sorted().toList();
        for (int i = 0; i < 3_000; i++) {
            ZoneId zone = ZoneId.of(zones.get(random.nextInt(zones.size())));
            Instant then = NOW.toInstant().plusSeconds(random.nextInt(40_000_000));
            var change = zone.getRules().nextTransition(then);
            if (change != null && random.nextBoolean())
                then = change.getInstant().plusSeconds(random.nextInt(-7_200, 7_200));
            check.accept(
                    then.atZone(zone), then.plusSeconds(random.nextInt(75_000)).atZone(zone));
        }
    }
}
