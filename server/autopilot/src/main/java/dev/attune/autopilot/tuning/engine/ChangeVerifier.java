package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether to keep or roll back a change that all instances have. A pure function. */
final class ChangeVerifier {
    /** A change is watched for at most this multiple of the verification time, even if it stays doubtful or others follow. */
    private static final int LONGEST = 10;

    private ChangeVerifier() {}

    /**
     * The result of verifying a change.
     *
     * @param what the outcome; null while the change is still being monitored
     * @param reason the explanation for users
     * @param known whether every check had enough data; only then is a retained value known to be good
     */
    record Judgement(OutcomeEntry.@Nullable What what, String reason, boolean known) {
        boolean isFinal() {
            return what != null;
        }
    }

    static Judgement evaluate(
            PolicyContext at,
            PolicyState.Verifying watched,
            TargetFile file,
            List<GuardVerdict> verdicts,
            long nowMillis) {
        String refused = at.view().refused(file.file(), file.release());
        if (refused != null) return new Judgement(OutcomeEntry.What.REVERTED, refused, true);
        String notInEffect = at.notInEffect();
        if (!notInEffect.isEmpty()) return new Judgement(OutcomeEntry.What.REVERTED, notInEffect, true);
        TuningPolicy spec = at.policy().spec();
        for (GuardVerdict each : verdicts)
            if (each.verdict().rollsBack() && isEnforced(spec, each))
                return new Judgement(OutcomeEntry.What.REVERTED, words(each), true);
        long verify = spec.action().verifyMillis();
        boolean isSuspect = verdicts.stream().anyMatch(each -> looksWorse(spec, each));
        boolean over = (nowMillis - watched.lastMillis() >= verify && !isSuspect)
                || nowMillis - watched.sinceMillis() >= LONGEST * Math.max(1, verify);
        if (!over) return new Judgement(null, "", false);
        if (verdicts.isEmpty()) return new Judgement(OutcomeEntry.What.KEPT, "the policy has no guards", true);
        StringBuilder summary = new StringBuilder();
        for (GuardVerdict each : verdicts)
            summary.append(summary.isEmpty() ? "" : "; ").append(words(each));
        boolean known = verdicts.stream().noneMatch(each -> each.verdict() == Verdict.INCONCLUSIVE);
        return new Judgement(OutcomeEntry.What.KEPT, summary.toString(), known);
    }

    /** Returns whether a critical guard is beyond its margin, without proof so far. */
    private static boolean looksWorse(TuningPolicy spec, GuardVerdict verdict) {
        return verdict.verdict() == Verdict.INCONCLUSIVE
                && spec.guards().stream()
                        .map(GuardSpec::guard)
                        .anyMatch(guard -> guard.name().equals(verdict.guard())
                                && guard.critical()
                                && guard.worse().sign() * verdict.change() > guard.margin());
    }

    private static boolean isEnforced(TuningPolicy spec, GuardVerdict verdict) {
        Optional<GuardSpec> guard = spec.guards().stream()
                .filter(each -> each.guard().name().equals(verdict.guard()))
                .findFirst();
        return guard.isPresent() && guard.get().enforces(verdict);
    }

    private static String words(GuardVerdict verdict) {
        String change = Double.isFinite(verdict.change())
                ? String.format(Locale.ROOT, " %+.1f %%", verdict.change() * 100)
                : "";
        return verdict.guard() + change + ", " + verdict.reason();
    }
}
