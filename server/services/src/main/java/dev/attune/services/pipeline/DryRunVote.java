package dev.attune.services.pipeline;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.files.DeclaredValues;
import dev.attune.services.files.TunedKey;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.subscribe.ProposedWrite;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
 * @param gaps what the forecast does not cover, and other warnings. Every released CLI fails {@code --fail-on-warning} on them, so
 *     a new kind belongs in {@link RequestWarnings}
 * @param coded the gaps whose code is not {@code not-checked}, and the warnings that are no gaps
 */
public record DryRunVote(
        Outcome outcome, String summary, List<VoteResponse.Key> forecast, List<String> gaps, List<CodedWarning> coded) {
    public static final DryRunVote NO_VOTERS = unchecked("no voting instance reads these files");

    /** The verdict. */
    public enum Outcome {
        ACCEPTED,
        REJECTED,
        /** No instance of an affected application has voted. */
        UNCHECKED
    }

    public DryRunVote(Outcome outcome, String summary, List<VoteResponse.Key> forecast, List<String> gaps) {
        this(outcome, summary, forecast, gaps, List.of());
    }

    public static DryRunVote unchecked(String cause) {
        return new DryRunVote(Outcome.UNCHECKED, "not checked: " + cause, List.of(), List.of());
    }

    /** Returns this vote with a warning for each tuned value that the writes, planned at this revision, would replace. Blocks. */
    public DryRunVote warnOfTunedValues(DeclaredValues declared, List<Operation> writes, long revision) {
        ProposedWrite proposal = ProposedWrite.of(writes, revision);
        List<CodedWarning> warnings = new ArrayList<>();
        for (Coordinate file : proposal.listFiles()) {
            List<TunedKey> tuned = declared.findTuned(file, ReadLevel.atLeast(revision));
            Optional<StoredRelease> next = proposal.findNextRelease(file);
            if (tuned.isEmpty() || next.isEmpty()) continue;
            Map<String, String> values = next.get().keys(file.file(), NodeLimits.parsing());
            for (TunedKey each : tuned)
                if (!each.tuned().equals(each.declared()) && !each.tuned().equals(values.get(each.key())))
                    warnings.add(WarningCode.TUNED_VALUE.with("policy " + each.policy() + " has tuned " + each.key()
                            + " of " + file + " to " + each.tuned() + ", and this change replaces that value"));
        }
        return warn(warnings);
    }

    /** Returns this vote without the gaps of applications that need no instance. One whose instances have abstained keeps its gap. */
    DryRunVote withoutGapsOf(Set<String> applications) {
        List<String> rest = new ArrayList<>(gaps);
        for (String each : applications)
            if (!summary.contains(" " + each + "/")) rest.remove("no instance of " + each + " has checked the release");
        return new DryRunVote(outcome, summary, forecast, rest, coded);
    }

    /** Returns this vote with further warnings. */
    public DryRunVote warn(List<CodedWarning> warnings) {
        return new DryRunVote(
                outcome,
                summary,
                forecast,
                Stream.concat(gaps.stream(), warnings.stream().map(CodedWarning::message))
                        .toList(),
                Stream.concat(coded.stream(), warnings.stream()).toList());
    }

    /** Omits the forecasts of applications that import a changed file, and that the caller may not see. */
    public VoteResponse toResponse(Principal caller, String environment) {
        List<VoteResponse.Key> visible = forecast.stream()
                .filter(each -> caller.rights().allows(Verb.READ, environment, each.application(), ""))
                .toList();
        List<String> missing = new ArrayList<>(gaps);
        if (visible.size() < forecast.size()) missing.add("the forecast omits applications that you may not read");
        Map<String, CodedWarning> all = new LinkedHashMap<>();
        missing.forEach(each -> all.put(each, WarningCode.NOT_CHECKED.with(each)));
        Stream.concat(coded.stream(), RequestWarnings.drain().stream()).forEach(each -> all.put(each.message(), each));
        return new VoteResponse(
                outcome.name().toLowerCase(Locale.ROOT),
                summary,
                visible,
                missing,
                ApiValues.emptyToNull(List.copyOf(all.values())));
    }
}
