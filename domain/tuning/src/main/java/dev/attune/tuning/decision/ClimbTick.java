package dev.attune.tuning.decision;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.guard.GuardFacts;
import java.util.ArrayList;
import java.util.List;

/**
 * All inputs of a hill climbing decision apart from the policy and its memory.
 *
 * @param current the current values, in the order of the keys
 * @param acknowledged the share of instances that have those values, 0..1
 * @param facts the inputs of the safety checks
 * @param trial the running trial, or the one that would start
 */
public record ClimbTick(
        long nowMillis,
        Mode mode,
        List<Setting> current,
        double acknowledged,
        GuardFacts facts,
        Trial trial,
        Measured measured) {
    /** The time of an event that has not happened yet. */
    public static final long NOT_YET = Long.MAX_VALUE;

    public ClimbTick {
        if (nowMillis < 0) throw new IllegalArgumentException("nowMillis: " + nowMillis + " (expected: >= 0)");
        current = List.copyOf(current);
    }

    /**
     * The status of a trial.
     *
     * @param appliedMillis when the last instance of the trial group applied the candidate; {@link #NOT_YET} until then
     * @param trying the size of the trial group
     * @param instances the total number of instances
     * @param spoilt why the trial's data is invalid; empty if it is valid
     */
    public record Trial(long appliedMillis, int trying, int instances, String spoilt) {
        /** Describes the trial group. */
        String group() {
            return trying + " of " + instances + (instances == 1 ? " instance" : " instances");
        }

        void write(Encoder out) {
            out.fixed64(appliedMillis).varint(trying).varint(instances).text(spoilt);
        }

        static Trial read(Decoder in) {
            return new Trial(in.fixed64(), in.varint(Integer.MAX_VALUE), in.varint(Integer.MAX_VALUE), in.text());
        }
    }

    /**
     * The measurements of one tick. An unknown number is NaN.
     *
     * @param reward the incumbent's mean reward per instance
     * @param difference the candidate's relative gain over the incumbent since the trial began
     * @param standardError the standard error of {@code difference}
     * @param windows the number of windows from which both were computed
     * @param load how close the incumbent is to the limit of its tightest guard; 1 at the limit
     * @param candidateLoad the same for the candidate
     * @param missing why the data is not enough to start a trial, or to evaluate one without a clear difference; empty
     *     if it is enough
     * @param broken describes the guard that the candidate failed; empty for none
     */
    public record Measured(
            double reward,
            double difference,
            double standardError,
            int windows,
            double load,
            double candidateLoad,
            String missing,
            String broken) {
        /** Returns measurements without data. */
        public static Measured nothing(String why) {
            return new Measured(Double.NaN, Double.NaN, Double.NaN, 0, Double.NaN, Double.NaN, why, "");
        }

        /** Returns a copy that names a failed guard. */
        public Measured broken(String guard) {
            return new Measured(reward, difference, standardError, windows, load, candidateLoad, missing, guard);
        }

        void write(Encoder out) {
            for (double each : new double[] {reward, difference, standardError, load, candidateLoad})
                out.fixed64(Double.doubleToRawLongBits(each));
            out.varint(windows).text(missing).text(broken);
        }

        static Measured read(Decoder in) {
            double[] numbers = new double[5];
            for (int k = 0; k < numbers.length; k++) numbers[k] = Double.longBitsToDouble(in.fixed64());
            int windows = in.varint(Integer.MAX_VALUE);
            return new Measured(
                    numbers[0], numbers[1], numbers[2], windows, numbers[3], numbers[4], in.text(), in.text());
        }
    }

    /** Returns a copy with other inputs for the safety checks. */
    public ClimbTick withFacts(GuardFacts changed) {
        return new ClimbTick(nowMillis, mode, current, acknowledged, changed, trial, measured);
    }

    void write(Encoder out) {
        out.varint(nowMillis).varint(mode.ordinal()).varint(current.size());
        for (Setting each : current) each.write(out);
        out.fixed64(Double.doubleToRawLongBits(acknowledged));
        facts.write(out);
        trial.write(out);
        measured.write(out);
    }

    static ClimbTick read(Decoder in) {
        long now = in.varint();
        Mode mode = in.enumValue(Mode.values());
        List<Setting> current = new ArrayList<>();
        for (int i = in.count(9); i > 0; i--) current.add(Setting.read(in));
        double acknowledged = Double.longBitsToDouble(in.fixed64());
        return new ClimbTick(now, mode, current, acknowledged, GuardFacts.read(in), Trial.read(in), Measured.read(in));
    }
}
