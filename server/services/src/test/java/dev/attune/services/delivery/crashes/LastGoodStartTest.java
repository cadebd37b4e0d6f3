package dev.attune.services.delivery.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.instances.CrashInfo;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One process of version 1.0 has run for two minutes. */
final class LastGoodStartTest {
    private final TwoNodes nodes = new TwoNodes();
    private final TwoNodes.Connection old = nodes.connect("old", "1.0", 0);

    @BeforeEach
    void run() {
        nodes.pass(120);
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private void failStarts(String version, int afterSeconds) {
        for (int i = 0; i < 3; i++) {
            TwoNodes.Connection process = nodes.connect("new", version, 1);
            nodes.pass(afterSeconds);
            process.failStart();
            nodes.pass(30);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100})
    void valueThatHasWaitedForARestart_isNamedFirst_andIsPartOfTheUndo(int startSeconds) {
        TwoNodes.Write fatal = nodes.write("pool.mode");
        nodes.pass(100_000);
        nodes.write("discount");
        old.stop();

        failStarts("1.0", startSeconds);

        String changes = "changed since the last good start: pool.mode (needs a restart), discount";
        assertThat(nodes.readFailedStart()).isEqualTo("failed; " + changes);
        CrashInfo alarm = nodes.findAlarm().orElseThrow();
        assertThat(alarm.sinceStart()).isEqualTo(new CrashInfo.SinceStart(false, changes));
        assertThat(alarm.undo()).matches(fatal::isUndoneBy);
    }

    @Test
    void brokenImage_offersNoUndo_andAGoodStartEndsItsReport() {
        nodes.write("discount");
        old.stop();

        failStarts("2.0", 5);

        assertThat(nodes.readFailedStart()).endsWith("start: discount; the version has changed from 1.0 to 2.0");
        assertThat(nodes.findAlarm().orElseThrow().undo()).startsWith("attune history prod --since");
        nodes.connect("fixed", "2.1", 0);
        nodes.pass(40);
        assertThat(nodes.findAlarm()).isEmpty();
    }

    @Test
    void undoneDeployment_isComparedWithItsOwnVersion() {
        nodes.write("jwt.expiration");
        old.stop();
        nodes.connect("next", "2.0", 0);
        nodes.pass(900);

        failStarts("1.0", 5);

        assertThat(nodes.readFailedStart()).isEqualTo("failed; changed since the last good start: jwt.expiration");
    }

    @Test
    void writeWithWhichAProcessHasStarted_isNoSuspect() {
        nodes.write("pool.size");
        old.stop();
        TwoNodes.Connection next = nodes.connect("next", "1.0", 0);
        nodes.pass(60);
        next.stop();

        failStarts("1.0", 5);

        assertThat(nodes.readFailedStart()).isEqualTo("failed; no key has changed since the last good start");
        assertThat(nodes.findAlarm()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "2.0"})
    void correctedDeployment_raisesNoAlarm(String version) {
        nodes.write("discount");
        failStarts(version, 5);
        nodes.connect("fixed", version, 1);
        nodes.pass(5);
        old.stop();

        assertQuiet();
    }

    @Test
    void orderlyStopOfAReplacement_raisesNoAlarm() {
        nodes.write("discount");
        old.kill();
        TwoNodes.Connection replacement = nodes.connect("next", "1.0", 1);
        nodes.pass(70);
        replacement.stop();

        assertQuiet();
    }

    @Test
    void harmfulLiveValue_isUndoneAlone_althoughOthersWereWrittenSinceTheStart() {
        nodes.write("discount");
        nodes.pass(900);
        TwoNodes.Write fatal = nodes.write("cache");
        nodes.pass(15);
        old.kill();

        failStarts("1.0", 5);

        assertThat(nodes.findAlarm().orElseThrow().undo()).endsWith("--write " + fatal.revision());
    }

    @Test
    void jobsThatExit_raiseNoAlarm() {
        old.stop();
        nodes.write("discount");
        List<TwoNodes.Connection> jobs = List.of(nodes.connect("a", "1.0", 0), nodes.connect("b", "1.0", 1));
        nodes.pass(100);
        jobs.forEach(TwoNodes.Connection::exit);

        assertQuiet();
    }

    private void assertQuiet() {
        nodes.pass(120);
        assertThat(nodes.hasRaisedAlarm()).isFalse();
    }
}
