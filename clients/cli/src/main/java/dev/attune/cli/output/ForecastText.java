package dev.attune.cli.output;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.ClientSentences.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats the vote of a dry run for people. */
public final class ForecastText {
    private static final Map<Topic, WarningCode> CODES = Map.of(
            Topic.NOT_CHECKED, WarningCode.KEY_NOT_CHECKED,
            Topic.VARIABLE_UNSET, WarningCode.VARIABLE_UNSET,
            Topic.CONDITION_FIXED, WarningCode.CONDITION_FIXED,
            Topic.REMOVED_BUT_READ, WarningCode.KEY_REMOVED);

    private ForecastText() {}

    /** Returns the summary, one line for each key, and the warnings that are new to the log. They come last, where a long output ends. */
    public static String describe(VoteResponse vote, WarningLog log) {
        List<String> lines = new ArrayList<>(List.of(vote.summary()));
        if (vote.noCanary() != null) lines.add("  " + ProtectedWrites.NO_CANARY + vote.noCanary());
        else if (vote.checks() != null) lines.add("  checks of the protected environment: " + vote.checks());
        if (vote.guards() != null)
            lines.add("  guards of the protected environment: " + String.join(", ", vote.guards()));
        ApiValues.orEmpty(vote.conditions()).forEach(each -> lines.add("  " + each));
        describeKeys(vote).forEach((key, line) -> {
            if (findCode(key).isEmpty()) lines.add("  " + line);
        });
        for (CodedWarning each : listWarnings(vote)) if (log.record(each)) lines.add("  " + WarningLog.describe(each));
        return lines.stream().map(SafeText::line).collect(Collectors.joining("\n"));
    }

    /** Returns all warnings of a vote. */
    public static List<CodedWarning> listWarnings(VoteResponse vote) {
        Set<CodedWarning> all = new LinkedHashSet<>(findKeyWarnings(vote).values());
        all.addAll(ApiValues.orEmpty(vote.codedWarnings()));
        return List.copyOf(all);
    }

    /** Returns the rows of the forecast that have a warning. */
    public static Map<VoteResponse.Key, CodedWarning> findKeyWarnings(VoteResponse vote) {
        Map<VoteResponse.Key, CodedWarning> found = new LinkedHashMap<>();
        describeKeys(vote).forEach((key, line) -> findCode(key).ifPresent(code -> found.put(key, code.with(line))));
        return found;
    }

    /** Returns the warning that an instance has put into the detail of a status. */
    public static Optional<WarningCode> findCodeInDetail(String detail) {
        return Optional.ofNullable(CODES.get(ClientSentences.readTopic(detail)));
    }

    /** Returns whether {@link #findKeyWarnings} can have warnings with this code. */
    public static boolean isAboutOneKey(WarningCode code) {
        return CODES.containsValue(code) || code == WarningCode.KEY_NOT_READ || code == WarningCode.KEY_DEPRECATED;
    }

    private static Optional<WarningCode> findCode(VoteResponse.Key key) {
        Topic topic = ClientSentences.readTopic(key.detail());
        if (!key.warning() || topic == Topic.CONDITION_FIXED) return findCodeInDetail(key.detail());
        return Optional.of(
                switch (key.effect()) {
                    case VoteResponse.UNCHECKED -> WarningCode.KEY_NOT_CHECKED;
                    case "not_read" -> WarningCode.KEY_NOT_READ;
                    default -> topic == Topic.REMOVED_BUT_READ ? WarningCode.KEY_REMOVED : WarningCode.KEY_DEPRECATED;
                });
    }

    private static Map<VoteResponse.Key, String> describeKeys(VoteResponse vote) {
        List<VoteResponse.Key> keys = ApiValues.orEmpty(vote.forecast());
        Map<List<String>, Long> rows =
                keys.stream().collect(Collectors.groupingBy(ForecastText::identify, Collectors.counting()));
        boolean severalApplications =
                keys.stream().map(VoteResponse.Key::application).distinct().count() > 1;
        Map<VoteResponse.Key, String> lines = new LinkedHashMap<>();
        for (VoteResponse.Key each : keys)
            lines.put(
                    each,
                    (severalApplications ? each.application() + ": " : "") + each.key() + ": "
                            + KeyEffectText.describe(each.effect())
                            + (rows.getOrDefault(identify(each), 1L) > 1
                                    ? " on " + each.instances() + " of the instances"
                                    : "")
                            + (each.detail().isEmpty() ? "" : " (" + each.detail() + ")"));
        return lines;
    }

    private static List<String> identify(VoteResponse.Key row) {
        return List.of(row.application(), row.key());
    }
}
