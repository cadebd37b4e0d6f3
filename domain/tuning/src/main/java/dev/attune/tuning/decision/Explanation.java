package dev.attune.tuning.decision;

import dev.attune.signals.expression.Evaluation;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.GoalController;
import dev.attune.tuning.control.GoalStep;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.guard.RefusalReason;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Explains a decision in one sentence from its record alone, even if nothing was done. */
public final class Explanation {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final MathContext DIGITS = new MathContext(3);

    private static final int OUTLIERS_NAMED = 5;
    private static final Pattern MEASURED = Pattern.compile("\\{([1-9])}");

    private static final Pattern UNIT = Pattern.compile("(?!rate|increase|count|ratio)[^{]*_(seconds|bytes)[{,)]");

    private Explanation() {}

    /** Formats the timestamp that starts an explanation. */
    static String time(long atMillis) {
        return TIME.format(Instant.ofEpochMilli(atMillis));
    }

    public static String sentence(Decision decision) {
        Tick tick = decision.tick();
        String who = decision.decider().policy() + " " + decision.decider().version();
        String what = decision.decider().key();
        StringBuilder text =
                new StringBuilder(time(tick.nowMillis())).append(' ').append(who);
        switch (decision.outcome()) {
            case APPLY -> text.append(" changes ").append(move(decision, what)).append(because(decision));
            case AWAIT_APPROVAL ->
                text.append(" proposes to change ").append(move(decision, what)).append(because(decision));
            case RECOMMENDED ->
                text.append(" would change ").append(move(decision, what)).append(because(decision));
            case NOTHING, OFF -> text.append(left(tick, what)).append(because(decision));
            case REFUSED -> text.append(left(tick, what)).append(refusal(decision));
        }
        text.append(condition(decision)).append(measurement(decision)).append(outliers(tick));
        String tripped = decision.after().tripped();
        if (!tripped.isEmpty()) text.append("; the policy only recommends");
        if (!tripped.isEmpty() && !tripped.equals(decision.proposal().reason()))
            text.append(", as ").append(tripped);
        return text.append('.').toString();
    }

    private static String left(Tick tick, String what) {
        return " leaves " + what + " at " + tick.current().text();
    }

    private static String move(Decision decision, String what) {
        Setting from = decision.tick().current();
        Setting to = decision.guards().to();
        String text = what + " from " + from.text() + " to " + to.text();
        if (from.isNumber() && to.isNumber() && from.number() != 0) {
            double percent = (to.number() - from.number()) / Math.abs(from.number()) * 100;
            text += " (" + (percent > 0 ? "+" : "") + number(percent) + " %)";
        }
        if (!decision.guards().clamped().isEmpty()
                && !to.sameAs(decision.proposal().to()))
            text += " instead of " + decision.proposal().to().text() + " ("
                    + decision.guards().clamped() + ")";
        return text;
    }

    private static String because(Decision decision) {
        return ", as " + decision.proposal().reason()
                + findHarm(decision).map(each -> " (" + each + ")").orElse("");
    }

    /** Returns the harm for which a decision undoes a step. */
    private static Optional<String> findHarm(Decision decision) {
        return Optional.ofNullable(decision.tick().signals().get(Tick.HARM))
                .filter(_ -> decision.proposal().reason().equals(GoalStep.HARMFUL))
                .map(harm -> harm.inputs().getFirst().question());
    }

    /** Returns the metric, the goal and the prediction; empty for other policies and without data. */
    private static String measurement(Decision decision) {
        Map<String, Double> evidence = decision.proposal().evidence();
        Evaluation metric = decision.tick().signals().get("metric");
        if (!(decision.decider().controller() instanceof GoalController controller)
                || metric == null
                || !evidence.containsKey(GoalStep.ELASTICITY)) return "";
        Goal goal = controller.goal();
        String query = findQuery(decision.tick());
        String unit = findUnit(query);
        String side = goal.direction() == Goal.Direction.TRACK
                ? ""
                : goal.direction().name().toLowerCase(Locale.ROOT) + " ";
        StringBuilder text = new StringBuilder(": measured " + number(metric.value()) + unit);
        if (!query.isEmpty())
            text.append(" for ").append(query.replace("{}", "").replace(".0s)", "s)"));
        text.append(", goal ").append(side).append(number(goal.value())).append(unit);
        if (isPredictable(evidence) && evidence.containsKey(GoalStep.PREDICTED))
            text.append("; predicts ")
                    .append(number(evidence.get(GoalStep.PREDICTED)))
                    .append(unit);
        Double from = evidence.get(GoalStep.CHECKED_FROM);
        Double predicted = evidence.get(GoalStep.CHECKED_PREDICTION);
        if (isPredictable(evidence) && from != null && predicted != null)
            text.append("; the move from " + Setting.of(from).text() + " predicted " + number(predicted) + unit
                    + ", measured " + number(metric.value()) + unit);
        return text + describeThroughput(evidence);
    }

    /** A set point moves along a smooth curve. An overloaded service recovers abruptly, which the model does not foresee. */
    private static boolean isPredictable(Map<String, Double> evidence) {
        return evidence.containsKey(GoalStep.AIM);
    }

    private static String describeThroughput(Map<String, Double> evidence) {
        Double before = evidence.get(GoalStep.CHECKED_THROUGHPUT);
        Double after = evidence.get(GoalStep.THROUGHPUT);
        if (before == null || after == null) return "";
        return "; the throughput per instance went from " + number(before) + "/s to " + number(after) + "/s";
    }

    /** Returns a sentence with the result of the move that a decision has checked; empty if there was none. */
    public static String describeCheckedMove(Decision decision) {
        Map<String, Double> evidence = decision.proposal().evidence();
        Double predicted = evidence.get(GoalStep.CHECKED_PREDICTION);
        if (predicted == null)
            return findHarm(decision)
                    .map(each -> "After the step, " + each + ".")
                    .orElse("");
        String unit = findUnit(findQuery(decision.tick()));
        return (isPredictable(evidence) ? "Predicted " + number(predicted) + unit + ", measured " : "Measured ")
                + number(decision.tick().value("metric"))
                + unit
                + describeThroughput(evidence)
                + (evidence.getOrDefault(GoalStep.MISSED_SECONDS, 0.0) > 0 ? "; the goal is still missed" : "")
                + (evidence.containsKey(GoalStep.UNPROVEN_FROM) && !evidence.containsKey(GoalStep.UNDOES)
                        ? "; the load was too low to show a gain, so the next overload checks the step again."
                        : ".");
    }

    /** Returns the query of a goal's metric; empty if the metric combines several. */
    private static String findQuery(Tick tick) {
        Evaluation metric = tick.signals().get("metric");
        return metric != null && metric.inputs().size() == 1
                ? metric.inputs().get(0).question()
                : "";
    }

    /** Returns the unit of a query's result after a space, by the naming conventions of Prometheus; empty if it is unknown. */
    private static String findUnit(String query) {
        Matcher found = UNIT.matcher(query);
        if (!found.lookingAt()) return "";
        return found.group(1).equals("seconds") ? " s" : " bytes";
    }

    private static String outliers(Tick tick) {
        Evaluation outliers = tick.signals().get(Tick.OUTLIERS);
        if (outliers == null || outliers.isMissing()) return "";
        return outliers.inputs().stream()
                .limit(OUTLIERS_NAMED)
                .map(each -> each.question() + " (" + number(each.reading().value()) + ")")
                .collect(Collectors.joining(
                        ", ", outliers.value() == 1 ? "; ignores the outlier " : "; ignores the outliers ", ""));
    }

    /** Returns the condition that a threshold evaluated, with the measured values; empty for other decisions. */
    private static String condition(Decision decision) {
        if (!(decision.decider().controller() instanceof ThresholdController threshold)
                || !decision.proposal().evidence().containsKey(ThresholdController.PHASE_SECONDS)) return "";
        Map<String, Evaluation> signals = decision.tick().signals();
        Evaluation trigger = signals.get("when");
        if (trigger == null) return "";
        Evaluation evaluation = trigger;
        String written = threshold.conditions().when();
        String words = threshold.conditions().explain();
        ThresholdController.Phase phase = decision.before().threshold().phase();
        Evaluation clear = signals.get("clear");
        if (clear != null
                && (phase == ThresholdController.Phase.CLEARING
                        || (phase == ThresholdController.Phase.FIRING && !evaluation.holds()))) {
            evaluation = clear;
            written = threshold.conditions().clear();
            // A constant recovery condition has measured nothing.
            if (!clear.inputs().isEmpty()) words = "";
        }
        if (!words.isEmpty()) return ": " + fillMeasured(words, trigger.inputs());
        String measured = evaluation.inputs().stream()
                .map(input -> number(input.reading().value()))
                .collect(Collectors.joining(" and "));
        return ": " + written.strip().replaceAll("\\s+", " ") + " is " + evaluation.holds()
                + (measured.isEmpty() ? "" : ", measured " + measured);
    }

    private static String fillMeasured(String words, List<Evaluation.Input> inputs) {
        return MEASURED.matcher(words).replaceAll(found -> {
            int index = Integer.parseInt(found.group(1)) - 1;
            return number(index < inputs.size() ? inputs.get(index).reading().value() : Double.NaN);
        });
    }

    private static String refusal(Decision decision) {
        RefusalReason refusal = decision.guards().refusal();
        if (refusal == null) return "";
        String wanted = decision.proposal().change()
                ? " though " + decision.proposal().to().text() + " was wanted"
                : "";
        String detail = decision.guards().detail().isEmpty()
                ? ""
                : " (" + decision.guards().detail().replaceFirst("^" + GoalController.PROXY + ":", "proxy:") + ")";
        return wanted + ", because " + refusal.words() + detail + " [" + refusal + "]";
    }

    private static String number(double value) {
        if (!Double.isFinite(value)) return "unknown";
        BigDecimal rounded = new BigDecimal(value).round(DIGITS).stripTrailingZeros();
        return rounded.toPlainString();
    }
}
