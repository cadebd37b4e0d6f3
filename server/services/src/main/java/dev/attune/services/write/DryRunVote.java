package dev.attune.services.write;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.TunedKey;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.write.course.RequiredChecks;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of the instances' vote on content that is not published.
 *
 * @param summary one sentence, which names the instance and its reason after a rejection
 * @param warnings what the forecast does not cover, and other warnings
 * @param noCanary why a test on a canary is impossible; empty if it is possible, or nobody needs one
 * @param conditions the approvals and the freeze that the write would meet
 * @param guards those of the protection that would count
 */
public record DryRunVote(
        Outcome outcome,
        String summary,
        List<VoteResponse.Key> forecast,
        List<CodedWarning> warnings,
        RequiredChecks checks,
        String noCanary,
        List<String> conditions,
        List<ProtectionGuard> guards) {
    public DryRunVote(Outcome outcome, String summary, List<VoteResponse.Key> forecast, List<CodedWarning> warnings) {
        this(outcome, summary, forecast, warnings, RequiredChecks.UNPROTECTED, "", List.of(), List.of());
    }

    public static final DryRunVote NO_VOTERS = unchecked("the change reaches no voting instance");

    /** The verdict. */
    public enum Outcome {
        ACCEPTED,
        REJECTED,
        /** No instance of an affected application has voted. */
        UNCHECKED,
        /** The instances have responded, but none could check the content. */
        ABSTAINED
    }

    public static DryRunVote unchecked(String cause) {
        return new DryRunVote(Outcome.UNCHECKED, "not checked: " + cause, List.of(), List.of());
    }

    /** Returns this vote with a warning for each tuned value that the writes, planned at this revision, would replace. Blocks. */
    public DryRunVote warnOfTunedValues(DeclaredValues declared, List<Operation> writes, long revision) {
        ProposedWrite proposal = ProposedWrite.of(writes, revision);
        List<CodedWarning> replaced = new ArrayList<>();
        for (Coordinate file : proposal.listFiles()) {
            List<TunedKey> tuned = declared.findTuned(file, ReadLevel.atLeast(revision));
            Optional<StoredRelease> next = proposal.findNextRelease(file);
            if (tuned.isEmpty() || next.isEmpty()) continue;
            Map<String, String> values = next.get().keys(file.file(), NodeLimits.parsing());
            for (TunedKey each : tuned)
                if (!each.tuned().equals(each.declared()) && !each.tuned().equals(values.get(each.key())))
                    replaced.add(WarningCode.TUNED_VALUE.with("policy " + each.policy() + " has tuned " + each.key()
                            + " of " + file + " to " + each.tuned() + ", and this change replaces that value"));
        }
        return warn(replaced);
    }

    /** Returns this vote with further warnings. */
    public DryRunVote warn(List<CodedWarning> further) {
        return new DryRunVote(
                outcome,
                summary,
                forecast,
                Stream.concat(warnings.stream(), further.stream()).toList(),
                checks,
                noCanary,
                conditions,
                guards);
    }

    /** Returns this vote with the checks that the write would get. */
    public DryRunVote withChecks(RequiredChecks required) {
        return new DryRunVote(outcome, summary, forecast, warnings, required, noCanary, conditions, guards);
    }

    /** Returns this vote with the reason why the write could not be tested. */
    public DryRunVote withoutCanary(String why) {
        return new DryRunVote(outcome, summary, forecast, warnings, checks, why, conditions, guards);
    }

    DryRunVote withConditions(List<String> met) {
        return new DryRunVote(outcome, summary, forecast, warnings, checks, noCanary, met, guards);
    }

    /** Returns this vote with the guards of the applications that own the files or have voted. */
    DryRunVote withGuards(DeliveryDefaults settings, Stream<String> owners) {
        List<ProtectionGuard> own = Stream.concat(owners, forecast.stream().map(VoteResponse.Key::application))
                .flatMap(each -> settings.listGuards(each).stream())
                .distinct()
                .toList();
        return new DryRunVote(outcome, summary, forecast, warnings, checks, noCanary, conditions, own);
    }

    /** Omits the forecasts of applications that import a changed file, and that the caller may not see. */
    public VoteResponse toResponse(Principal caller, String environment) {
        List<VoteResponse.Key> visible = forecast.stream()
                .filter(each -> caller.rights().allows(Verb.READ, environment, each.application(), ""))
                .toList();
        Set<CodedWarning> all = new LinkedHashSet<>(warnings);
        if (visible.size() < forecast.size())
            all.add(WarningCode.NOT_CHECKED.with("the forecast omits applications that you may not read"));
        all.addAll(RequestWarnings.drain());
        return new VoteResponse(
                outcome == Outcome.ABSTAINED
                        ? VoteResponse.UNCHECKED
                        : outcome.name().toLowerCase(Locale.ROOT),
                summary,
                visible,
                ApiValues.emptyToNull(List.copyOf(all)),
                checks == RequiredChecks.UNPROTECTED ? null : checks.word(),
                checks.hasTest() && !noCanary.isEmpty() ? noCanary : null,
                ApiValues.emptyToNull(conditions),
                ApiValues.emptyToNull(guards.stream()
                        .filter(each -> each.application().equals(DeliveryDefaults.ALL_APPLICATIONS)
                                || caller.rights().allows(Verb.READ, environment, each.application(), ""))
                        .map(ProtectionGuard::name)
                        .distinct()
                        .toList()),
                outcome == Outcome.ABSTAINED ? true : null);
    }
}
