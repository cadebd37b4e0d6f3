package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.policy.SizeUsage;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the instances follow when a policy takes a raised size back. While one uses more than the new size, its metrics say
 * nothing about that size, so the policy waits. It stops if the instance keeps giving new work to the surplus. Used for one iteration.
 */
final class DecreaseCheck {
    /** Without a count of the completed work, a surplus cannot be told from long tasks. These get so many metric steps to end. */
    private static final int TIMEOUT_STEPS = 30;

    private static final Finding PENDING = new Finding(Result.PENDING, "");
    private static final Finding DONE = new Finding(Result.DONE, "");

    private final TuningServices services;
    private final PolicyContext at;
    private final long now;

    /** In ascending order of precedence among the instances. */
    private enum Result {
        DONE,
        PENDING,
        WAITING,
        IGNORED
    }

    private record Finding(Result result, String description) {}

    DecreaseCheck(TuningServices services, PolicyContext at, long nowMillis) {
        this.services = services;
        this.at = at;
        this.now = nowMillis;
    }

    /** Ends the check or stops the policy, and returns whether it did. A policy that is resumed too early stops again. */
    boolean conclude(LeaderTerm leadership) {
        Finding finding = check();
        if (finding.result() != Result.DONE && finding.result() != Result.IGNORED) return false;
        PolicyChanges changes = PolicyChanges.byPolicy(services, at, leadership);
        changes.run(changes.begin(
                finding.result() == Result.DONE
                        ? at.state().withoutDecrease()
                        : at.state().trip(finding.description() + "; restart the instances that keep the surplus")));
        return true;
    }

    /** Returns why the policy must wait; empty if it need not. */
    String describeWait() {
        Finding finding = check();
        return finding.result() == Result.WAITING ? finding.description() : "";
    }

    private Finding check() {
        PolicyState.Decrease decrease = at.state().decrease();
        if (decrease == null || !at.state().tripped().isEmpty()) return PENDING;
        SizeUsage usage = new SizeUsage(at.policy().spec(), decrease.key());
        if (!usage.isMeasured() || now - decrease.atMillis() < usage.settleMillis()) return PENDING;
        Optional<TargetFile> found = TargetFile.find(
                        services.cachedPolicies(), at.view(), at.policy().target())
                .filter(each -> takesRaiseBack(decrease, each));
        if (found.isEmpty()) return DONE;
        TargetFile file = found.get();
        List<String> instances = at.view().listUsing(file.file(), file.release(), decrease.key());
        Facts facts = file.facts(now, decrease.atMillis());
        return services.signals().ask(at.view().environment(), at.view().application(), (store, fleet) -> {
            SignalQuery query =
                    new SignalQuery(store, fleet, at.policy().spec().rhythm().quality(), now);
            Finding worst = instances.isEmpty() && !hasTimedOut(decrease) ? PENDING : DONE;
            for (String id : instances) {
                Finding own = checkInstance(decrease, usage, id, query.onInstance(id), facts);
                if (own.result().compareTo(worst.result()) > 0) worst = own;
            }
            return worst;
        });
    }

    /** A stopped policy returns to the declared value, which must not be an increase. */
    private boolean takesRaiseBack(PolicyState.Decrease decrease, TargetFile file) {
        Setting to = Setting.of(decrease.to());
        String declared = DeclaredValues.findDeclared(services.reads(), file.file(), decrease.key(), decrease.to());
        return file.setting(decrease.key()).filter(to::sameAs).isPresent()
                && to.number() >= Setting.of(declared).number();
    }

    private Finding checkInstance(
            PolicyState.Decrease decrease, SizeUsage usage, String id, SignalQuery query, Facts facts) {
        double from = Setting.of(decrease.from()).number();
        double to = Setting.of(decrease.to()).number();
        double used = usage.measure(query, facts, from);
        if (Double.isNaN(used)) return hasTimedOut(decrease) ? DONE : PENDING;
        if (used <= to) return DONE;
        // The surplus of a pool that follows is gone once that many tasks have ended. Here they did, one window
        // earlier.
        long earlier = now - usage.windowMillis();
        double completed = usage.countCompleted(query.at(earlier), facts);
        boolean ignored = Double.isNaN(completed)
                ? hasTimedOut(decrease)
                : completed > from - to && earlier - decrease.atMillis() >= usage.settleMillis();
        return new Finding(
                ignored ? Result.IGNORED : Result.WAITING,
                "the decrease from " + decrease.from() + " to " + decrease.to() + " has not taken effect: " + id
                        + " still uses " + Setting.of(Math.ceil(used)).text());
    }

    private boolean hasTimedOut(PolicyState.Decrease decrease) {
        // A new leader lacks the earlier metrics.
        long since = Math.max(decrease.atMillis(), services.signals().sinceMillis());
        return now - since >= at.policy().spec().rhythm().steps().times(TIMEOUT_STEPS);
    }
}
