package dev.attune.services.delivery.crashes;

import dev.attune.api.instances.CrashInfo;
import dev.attune.services.delivery.crashes.SimulatedDeployment.Defect;
import dev.attune.services.delivery.crashes.SimulatedDeployment.Image;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One random history of writes and deployments, with at most one fatal write. It ends at the first alarm that offers an undo. */
final class AlarmScenario {
    private static final int EVENTS = 6;

    private final TwoNodes nodes;
    private final SplittableRandom random;
    private final boolean versioned;
    private final SimulatedDeployment deployment;
    private final StringBuilder story = new StringBuilder();
    private Image previous;
    private int revisions;
    // Null until it is made.
    private TwoNodes.@Nullable Write fatal;
    private Outcome outcome = Outcome.QUIET;

    enum Outcome {
        QUIET,
        RIGHT_UNDO,
        /** The undo removes the fatal write, but the image is broken too. */
        INSUFFICIENT_UNDO,
        /** The undo removes only harmless writes. */
        WRONG_UNDO,
        ALARM_WITHOUT_UNDO,
        /** The alarm names a new version and offers no undo, although only a write keeps the pods crashing. */
        UNDO_WITHHELD,
        /** A write keeps all pods crashing, and there was no alarm. */
        MISSED
    }

    /** @param versioned whether the images report their versions */
    AlarmScenario(TwoNodes nodes, long seed, boolean versioned) {
        this.nodes = nodes;
        this.random = new SplittableRandom(seed);
        this.versioned = versioned;
        previous = build(Defect.NONE);
        deployment = new SimulatedDeployment(nodes, random, previous);
    }

    Outcome run() {
        if (!pass(random.nextInt(120, 900))) return outcome;
        for (int i = 0; i < EVENTS; i++) {
            act();
            if (!pass(random.nextInt(8) == 0 ? 900 : random.nextInt(2, 200))) return outcome;
        }
        boolean down = deployment.isDownFromValue();
        if (!pass(240) || !down) return outcome;
        return outcome == Outcome.QUIET ? Outcome.MISSED : Outcome.UNDO_WITHHELD;
    }

    String story() {
        return story.toString();
    }

    private void act() {
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> note("harmless write", () -> nodes.write("discount"));
            case 3 -> note("harmless write for the next start", () -> nodes.write(TwoNodes.READ_AT_START + "size"));
            case 4, 5 -> writeFatal(pickDefect());
            case 6 -> deploy(build(Defect.NONE));
            case 7, 8 -> deploy(build(pickDefect()));
            case 9 -> deploy(previous);
            case 10 ->
                deploy(new Image(
                        ++revisions,
                        deployment.image().version(),
                        deployment.image().defect()));
            case 11 -> note("scale", deployment::scale);
            case 12 -> note("delete all pods", deployment::deletePods);
            default -> note("kill one", deployment::killOne);
        }
    }

    private void note(String event, Runnable action) {
        story.append(event);
        action.run();
    }

    private Defect pickDefect() {
        return Defect.values()[random.nextInt(1, Defect.values().length)];
    }

    private Image build(Defect defect) {
        return new Image(++revisions, versioned ? revisions + ".0" : "", defect);
    }

    private void deploy(Image next) {
        previous = deployment.image();
        note("deploy " + next, () -> deployment.deploy(next));
    }

    private void writeFatal(Defect defect) {
        if (fatal != null) return;
        fatal = nodes.write(defect == Defect.CRASHES_LATER ? "cache" : TwoNodes.READ_AT_START + "mode");
        note("write that " + defect, () -> deployment.release(defect));
    }

    /** Returns false as soon as an undo is offered. */
    private boolean pass(int seconds) {
        for (int i = 1; i <= seconds; i++) {
            nodes.pass(1);
            CrashInfo alarm = nodes.isRoundDue() ? nodes.findAlarm().orElse(null) : null;
            if (alarm != null && alarm.undo().startsWith("attune rollback")) {
                if (fatal == null || !fatal.isUndoneBy(alarm.undo())) outcome = Outcome.WRONG_UNDO;
                else outcome = deployment.suffersFromValue() ? Outcome.RIGHT_UNDO : Outcome.INSUFFICIENT_UNDO;
                story.append(", " + i + " s, " + alarm.died() + " of " + alarm.instances() + " died after release "
                        + alarm.release());
                return false;
            }
            if (alarm != null) outcome = Outcome.ALARM_WITHOUT_UNDO;
            deployment.step();
        }
        story.append(", " + seconds + " s, ");
        return true;
    }
}
