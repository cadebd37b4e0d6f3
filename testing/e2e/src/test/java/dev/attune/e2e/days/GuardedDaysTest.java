package dev.attune.e2e.days;

import static dev.attune.e2e.days.DayKind.Truth.HARMFUL;
import static dev.attune.e2e.days.DayKind.Truth.HARMLESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.settings.ProtectionGuard;
import dev.attune.e2e.days.DayKind.Truth;
import dev.attune.e2e.days.DayResult.Fate;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Days on which the requests of the shop are well, and only the team's own alert can tell a harmful write. */
@Tag("full")
final class GuardedDaysTest {
    private static final int LAG_SECONDS = 40;

    private @Nullable DayRun day;
    private boolean isFiring;
    private int lastCause = -1_000;

    /** Runs a day whose alert fires from a cause on, and until a while after it. */
    private DayResult run(String alert, Predicate<Moment> cause, Truth... writes) {
        DayKind kind = DayKind.of("guarded", writes[0], 3, 480, moment -> live(moment, cause))
                .sized(_ -> new DayKind.Size(3, 5, 0));
        for (int i = 1; i < writes.length; i++) kind = kind.then(writes[i], DayKind.After.END, 20, 20);
        day = new DayRun(kind, 1);
        day.leader.receiveAlert("Fallbacks", false);
        day.leader.addGuard(new ProtectionGuard("*", "fallbacks", alert, null, null, false));
        return day.run();
    }

    private void live(Moment moment, Predicate<Moment> cause) {
        if (cause.test(moment)) lastCause = moment.time;
        if (isFiring == (moment.time - lastCause < LAG_SECONDS)) return;
        isFiring = !isFiring;
        Objects.requireNonNull(day).leader.receiveAlert("Fallbacks", isFiring);
    }

    private static void assertFates(DayResult result, Fate... fates) {
        assertThat(result.writes())
                .as(result.story())
                .extracting(DayResult.Write::fate)
                .containsExactly(fates);
    }

    @Test
    void quietAlert_passes() {
        DayResult result = run("Fallbacks", _ -> false, HARMLESS);

        assertFates(result, Fate.STAYS);
        assertThat(result.story()).contains("was passed", "no-harm-seen").doesNotContain("not checked");
    }

    @Test
    void alertThatFiresOnEachCanary_stopsItsWrite_andBlamesNoEarlierOne() {
        DayResult result = run("Fallbacks", x -> x.own(1) > 20, HARMLESS, HARMFUL);

        assertFates(result, Fate.STAYS, Fate.STOPPED);
        assertThat(result.story())
                .contains("guard fallbacks: the alert Fallbacks is firing")
                .doesNotContain("report:");
    }

    @Test
    void alertThatEndsBeforeTheSecondTest_stopsNothing() {
        DayResult result = run("Fallbacks", x -> x.time > 30 && x.time < 120, HARMLESS);

        assertFates(result, Fate.STAYS);
        assertThat(result.story()).contains("was failed", "was passed").doesNotContain("report:");
    }

    @Test
    void alertThatOutlastsTheValue_leavesTheWriteUntested() {
        DayResult result = run("Fallbacks", x -> x.time > 30, HARMLESS);

        assertFates(result, Fate.STOPPED);
        assertThat(result.story()).containsOnlyOnce("its test on");
    }

    @Test
    void alertThatFiresInTheBakeTime_undoesTheNewestWrite() {
        DayResult result = run("Fallbacks", x -> x.allHave(1) && x.sinceReleased(1) > 5, HARMLESS, HARMFUL, HARMLESS);

        assertFates(result, Fate.STAYS, Fate.UNDONE, Fate.STAYS);
        assertThat(result.story())
                .contains("guard fallbacks is firing", "the report has ended")
                .doesNotContain("not the cause");
    }

    @Test
    void alertThatOutlastsTheUndo_isReportedSo() {
        DayResult result = run("Fallbacks", x -> x.time > 150, HARMLESS);

        assertFates(result, Fate.UNDONE);
        assertThat(result.story()).contains("not the cause");
    }

    @Test
    void alertThatWasAlreadyFiring_blamesNothing_andIsNotChecked() {
        DayResult result = run("Fallbacks", x -> x.time > -30, HARMLESS);

        assertFates(result, Fate.STAYS);
        assertThat(result.story())
                .contains("was not-judged", "guard fallbacks was not checked: it was already firing")
                .doesNotContain("no-harm-seen", "report:");
    }

    @Test
    void alertThatNobodyKnows_isNotChecked() {
        DayResult result = run("Renamed", _ -> false, HARMLESS);

        assertFates(result, Fate.STAYS);
        assertThat(result.story())
                .contains("was not-judged", "guard fallbacks was not checked: Alertmanager has never sent")
                .doesNotContain("no-harm-seen");
    }
}
