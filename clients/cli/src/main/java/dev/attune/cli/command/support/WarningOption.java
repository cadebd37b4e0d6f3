package dev.attune.cli.command.support;

import dev.attune.api.apply.VoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.output.ForecastText;
import dev.attune.cli.output.SafeText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that make a dry run fail on its warnings. */
public final class WarningOption {

    @Option(
            names = "--fail-on-warning",
            description = "With --dry-run, exit with 1 on a warning or anything unchecked.")
    boolean fails;

    @Spec(Spec.Target.MIXEE)
    @Nullable CommandSpec command;

    private List<String> listAccepted() {
        OptionSpec global = Objects.requireNonNull(command).findOption("--accept-warning");
        return global == null ? List.of() : global.getValue();
    }

    /** Refuses the option in a real run, which it would not stop. */
    public void requireDryRun(boolean dryRun) {
        if (fails && !dryRun) throw new IllegalArgumentException("--fail-on-warning needs --dry-run");
        listAccepted().forEach(AcceptedWarning::parse);
    }

    /** Returns a test for the accepted warnings of a command. The vote is null if there was none. */
    public Predicate<CodedWarning> acceptedIn(@Nullable VoteResponse vote) {
        List<AcceptedWarning> all =
                listAccepted().stream().map(AcceptedWarning::parse).toList();
        Map<CodedWarning, String> keys = findKeys(vote);
        return warning -> all.stream().anyMatch(each -> each.covers(warning.code(), keys.getOrDefault(warning, "")));
    }

    private static Map<CodedWarning, String> findKeys(@Nullable VoteResponse vote) {
        Map<CodedWarning, String> keys = new HashMap<>();
        if (vote != null) ForecastText.findKeyWarnings(vote).forEach((row, warning) -> keys.put(warning, row.key()));
        return keys;
    }

    /**
     * Fails if the command has logged a warning that is not accepted.
     *
     * @param vote null if the plan has no changes
     */
    public void check(CommandContext context, @Nullable VoteResponse vote) {
        List<CodedWarning> all = context.warnings().list();
        reportUnknownCodes(context, all);
        if (!fails) return;
        List<CodedWarning> open = all.stream().filter(acceptedIn(vote).negate()).toList();
        if (vote != null) requireForecast(vote, open);
        if (!open.isEmpty()) throw fail(summarize(open) + adviseKey(open, vote));
    }

    private void requireForecast(VoteResponse vote, List<CodedWarning> open) {
        if (vote.outcome().equals(VoteResponse.REJECTED)) throw fail(SafeText.of(vote.summary()));
        CodedWarning missing = WarningCode.NO_VOTE.with(SafeText.of(vote.summary()));
        if (vote.outcome().equals(VoteResponse.ACCEPTED) || acceptedIn(vote).test(missing)) return;
        if (vote.abstained() == null) throw fail(missing.message() + advise(List.of(missing)));
        // Accepting no-vote would also pass a dry run that reaches no instance.
        CodedWarning abstention = WarningCode.NOT_CHECKED.with(missing.message());
        if (!acceptedIn(vote).test(abstention))
            throw fail(abstention.message()
                    + advise(Stream.concat(Stream.of(abstention), open.stream()).toList()));
    }

    /** An unknown code is not refused, because a newer node may send it. */
    private void reportUnknownCodes(CommandContext context, List<CodedWarning> seen) {
        Set<String> unknown = new TreeSet<>();
        listAccepted().forEach(each -> unknown.add(AcceptedWarning.parse(each).code()));
        for (WarningCode each : WarningCode.values()) unknown.remove(each.word());
        seen.forEach(each -> unknown.remove(each.code()));
        unknown.forEach(code -> context.warnings()
                .add(WarningCode.MATCHES_NOTHING.with("--accept-warning: this version has no code " + code)));
    }

    private static String summarize(List<CodedWarning> warnings) {
        return warnings.size() + (warnings.size() == 1 ? " warning" : " warnings") + advise(warnings);
    }

    private static String advise(List<CodedWarning> warnings) {
        return ". If that is intended, add --accept-warning "
                + warnings.stream().map(CodedWarning::code).distinct().collect(Collectors.joining(","));
    }

    private static String adviseKey(List<CodedWarning> warnings, @Nullable VoteResponse vote) {
        Map<CodedWarning, String> keys = findKeys(vote);
        return warnings.stream()
                .filter(keys::containsKey)
                .findFirst()
                .map(each -> " (for one key or prefix: " + SafeText.line(each.code() + ":" + keys.get(each)) + ")")
                .orElse("");
    }

    private static AttuneException fail(String cause) {
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, "The dry run failed: " + cause);
    }
}
