package dev.attune.cli.output;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.VoteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the vote of a dry run for people. */
public final class ForecastText {
    private ForecastText() {}

    /** Returns the summary, one line for each key, and the gaps. The warnings come last, where a long output ends. */
    public static String describe(VoteResponse vote) {
        List<VoteResponse.Key> keys = ApiValues.orEmpty(vote.forecast());
        Map<List<String>, Long> rows =
                keys.stream().collect(Collectors.groupingBy(ForecastText::identify, Collectors.counting()));
        boolean severalApplications =
                keys.stream().map(VoteResponse.Key::application).distinct().count() > 1;
        List<String> lines = new ArrayList<>(List.of(vote.summary()));
        List<String> warnings = new ArrayList<>();
        for (VoteResponse.Key each : keys) {
            String line = (severalApplications ? each.application() + ": " : "") + each.key() + ": "
                    + KeyEffectText.describe(each.effect())
                    + (rows.getOrDefault(identify(each), 1L) > 1 ? " on " + each.instances() + " of the instances" : "")
                    + (each.detail().isEmpty() ? "" : " (" + each.detail() + ")");
            if (each.warning()) warnings.add(line);
            else lines.add("  " + line);
        }
        warnings.addAll(ApiValues.orEmpty(vote.gaps()));
        warnings.forEach(each -> lines.add("  warning: " + each));
        return lines.stream().map(SafeText::line).collect(Collectors.joining("\n"));
    }

    private static List<String> identify(VoteResponse.Key row) {
        return List.of(row.application(), row.key());
    }
}
