package dev.attune.e2e.days;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs each kind of day, and prints the tables of benchmarks.md. The options are {@code -Dattune.seeds=N} for each kind, {@code
 * -Dattune.days=REGEX} to select kinds by name, and {@code -Dattune.stories=flawed} or {@code all}. Seeds that five divides are reserved
 * for measuring: {@code -Dattune.reserved=true} runs only those, so never adjust a rule to them.
 */
@Tag("full")
final class ProtectionDaysTest {
    private static final int SEEDS = Integer.getInteger("attune.seeds", 1);
    private static final boolean RESERVED = Boolean.getBoolean("attune.reserved");
    private static final Pattern SELECTED = Pattern.compile(System.getProperty("attune.days", ""));
    private static final String STORIES = System.getProperty("attune.stories", "");
    private static final Logger LOG = Logger.getLogger("dev.attune");

    @BeforeAll
    static void silenceLog() {
        LOG.setLevel(Level.SEVERE);
        System.out.println(DayTally.HEADER);
    }

    @AfterAll
    static void restoreLog() {
        LOG.setLevel(null);
    }

    @Test
    void harmfulDays_areDecided() {
        requireDecided(run("harmful", OneWriteDays.HARMFUL));
    }

    @Test
    void harmlessDays_areDecided() {
        requireDecided(run("harmless", OneWriteDays.HARMLESS));
    }

    @Test
    void accidentsDays_areDecided() {
        requireDecided(run("accidents", OneWriteDays.ACCIDENTS));
    }

    @Test
    void deploymentsDays_areDecided() {
        requireDecided(run("deployments", OneWriteDays.DEPLOYMENTS));
    }

    @Test
    void keptConnectionsDays_areDecided() {
        requireDecided(run("keptConnections", OneWriteDays.KEPT_CONNECTIONS));
    }

    @Test
    void closedConnectionsDays_areDecided() {
        requireDecided(run("closedConnections", OneWriteDays.CLOSED_CONNECTIONS));
    }

    @Test
    void breakingDays_areDecided() {
        requireDecided(run("breaking", OneWriteDays.BREAKING));
    }

    @Test
    void quietDays_areDecided() {
        requireDecided(run("quiet", OneWriteDays.QUIET));
    }

    @Test
    void severalDays_areDecided() {
        requireDecided(run("several", BadDays.SEVERAL));
    }

    @Test
    void sickDays_areDecided() {
        requireDecided(run("sick", BadDays.SICK));
    }

    @Test
    void incidentDays_areDecided() {
        requireDecided(run("incident", BadDays.INCIDENT));
    }

    @Test
    void outageDays_areDecided() {
        requireDecided(run("outage", BadDays.OUTAGE));
    }

    @Test
    void dependencyDays_areDecided() {
        requireDecided(run("dependency", BadDays.DEPENDENCY));
    }

    @Test
    void faintDays_areDecided() {
        requireDecided(run("faint", BadDays.FAINT));
    }

    private static void requireDecided(DayTally tally) {
        assertThat(tally.count(each -> each.fate() == DayResult.Fate.OPEN)).isZero();
    }

    private static DayTally run(String group, List<DayKind> kinds) {
        List<DayResult> all = new ArrayList<>();
        for (DayKind kind : kinds) {
            if (!SELECTED.matcher(kind.name()).find()) continue;
            List<DayResult> days = IntStream.iterate(1, seed -> seed + 1)
                    .filter(seed -> (seed % 5 == 0) == RESERVED)
                    .limit(SEEDS)
                    .mapToObj(seed -> new DayRun(kind, seed).run())
                    .toList();
            for (DayResult each : days)
                if (STORIES.equals("all") || (STORIES.equals("flawed") && !each.isFlawless()))
                    System.out.println(each.story());
            System.out.println(new DayTally(days).toRow(kind.name()));
            all.addAll(days);
        }
        DayTally tally = new DayTally(all);
        if (!all.isEmpty()) System.out.println(tally.toRow("**" + group + "**"));
        return tally;
    }
}
