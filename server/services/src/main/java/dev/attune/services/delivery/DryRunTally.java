package dev.attune.services.delivery;

import dev.attune.api.apply.VoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.model.config.ChangeForecast.Entry;
import dev.attune.model.config.ChangeForecast.Warning;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.ClientSentences;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.write.ForecastGroup;
import dev.attune.services.write.DryRunVote;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Combines the votes and forecasts of all instances in a dry run.
 *
 * @param expected the applications that should have an instance
 */
record DryRunTally(FleetTally votes, List<ForecastGroup> forecasts, Set<String> expected) {
    private static final CodedWarning SILENCE =
            WarningCode.NOT_CHECKED.with("the forecast omits the instances that did not respond");

    private record Row(String application, Entry entry) {}

    DryRunVote toVote() {
        Optional<String> objection = votes.findObjection();
        if (objection.isPresent())
            return new DryRunVote(DryRunVote.Outcome.REJECTED, objection.get(), List.of(), List.of());
        List<VoteResponse.Key> keys = listKeys();
        Optional<String> unvoted =
                votes.describeSilence(FleetRules.listUnvoted(votes, Response.State::hasNotResponded)::contains);
        if (unvoted.isPresent() || votes.countAgreed() == 0) {
            DryRunVote none = unvoted.or(votes::describeAbstentions)
                    .map(DryRunVote::unchecked)
                    .orElse(DryRunVote.NO_VOTERS);
            boolean abstained = unvoted.isEmpty() && votes.has(Response.State.ABSTAINED);
            return new DryRunVote(
                    abstained ? DryRunVote.Outcome.ABSTAINED : none.outcome(), none.summary(), keys, List.of());
        }
        List<String> parts = new ArrayList<>();
        parts.add("accepted by " + votes.countAgreed() + " of " + votes.countAll() + " instances");
        votes.describeAbstentions().ifPresent(parts::add);
        Optional<String> silence = votes.describeSilence(any -> true);
        silence.ifPresent(parts::add);
        return new DryRunVote(
                DryRunVote.Outcome.ACCEPTED, String.join("; ", parts), keys, listWarnings(silence.isPresent()));
    }

    private List<VoteResponse.Key> listKeys() {
        Map<Row, Integer> counts = new LinkedHashMap<>();
        Set<String> read = new HashSet<>();
        for (ForecastGroup group : forecasts) {
            for (Entry each : group.forecast().entries()) {
                counts.merge(new Row(group.application(), each), group.instances(), Integer::sum);
                if (ClientSentences.isKnownToBeRead(each.status()))
                    read.add(each.status().key());
            }
        }
        return counts.entrySet().stream()
                .map(each -> toKey(each.getKey(), each.getValue(), read))
                .sorted(Comparator.comparing((VoteResponse.Key each) -> !each.warning())
                        .thenComparing(VoteResponse.Key::application)
                        .thenComparing(VoteResponse.Key::key))
                .toList();
    }

    private static VoteResponse.Key toKey(Row row, int instances, Set<String> read) {
        KeyStatus status = row.entry.status();
        Warning warning = row.entry.warning();
        // Few of the applications that import a file read all its keys.
        boolean hinted = !status.detail().isEmpty()
                && ClientSentences.readTopic(status.detail()) != ClientSentences.Topic.CONDITION_FIXED;
        if (warning == Warning.NOT_READ && !hinted && read.contains(status.key())) warning = Warning.NONE;
        String detail = row.entry.toStatus().detail();
        String effect = warning == Warning.UNCHECKED
                ? VoteResponse.UNCHECKED
                : status.effect().label();
        return new VoteResponse.Key(row.application, status.key(), effect, detail, warning != Warning.NONE, instances);
    }

    private List<CodedWarning> listWarnings(boolean hasSilence) {
        List<CodedWarning> warnings = new ArrayList<>();
        Set<String> unchecked = FleetRules.listUnvoted(votes, any -> true);
        unchecked.addAll(expected);
        unchecked.removeAll(votes.agreed().keySet());
        for (String application : unchecked)
            warnings.add(WarningCode.NOT_CHECKED.with("no instance of " + application + " has checked the release"));
        Map<String, Integer> omitted = new TreeMap<>();
        forecasts.forEach(
                each -> omitted.merge(each.application(), each.forecast().omitted(), Math::max));
        for (String application : votes.agreed().keySet()) {
            Integer count = omitted.get(application);
            if (count == null)
                warnings.add(
                        WarningCode.NOT_CHECKED.with("no forecast from " + application + ": its client sends none"));
            else if (count > 0)
                warnings.add(
                        WarningCode.NOT_CHECKED.with("the forecast omits " + count + " more keys of " + application));
        }
        if (hasSilence) warnings.add(SILENCE);
        return warnings;
    }
}
