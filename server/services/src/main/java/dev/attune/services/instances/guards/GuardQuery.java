package dev.attune.services.instances.guards;

import dev.attune.config.settings.ProtectionGuard;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlSelectors;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Reading;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns a guard of the protection into a query, and the query's result into a state. */
public record GuardQuery(ProtectionGuard guard) {
    private static final Pattern MATCHERS = Pattern.compile("\\{[^}]*+}");
    private static final Pattern CONDITION = Pattern.compile("[<>]|[=!]=|\\b(?:absent|unless\\b|ALERTS\\b)");

    /** What one result says. */
    public enum State {
        UNKNOWN,
        QUIET,
        /** The condition of an alert holds, but not yet for as long as its rule demands. */
        PENDING,
        FIRING
    }

    /** Refuses a query that cannot mean what its author wants. */
    void validate() {
        String promql = guard.promql();
        if (promql == null) return;
        PromQlTemplate template = new PromQlTemplate(promql);
        if (template.uses("baseline") || template.uses("group"))
            throw new IllegalArgumentException("guard " + guard.name()
                    + ": compares groups, which the bake time lacks (expected: no $baseline or $group)");
        // A comparison with bool returns a series in any case.
        if (guard.limit() == null
                && (!CONDITION.matcher(MATCHERS.matcher(promql).replaceAll("")).find()
                        || promql.matches("(?s).*\\bbool\\b.*")))
            throw new IllegalArgumentException(
                    "guard " + guard.name() + ": would always fire (expected: a limit, or a comparison such as > 0.1)");
    }

    /**
     * Returns the query to poll.
     *
     * @param canaries the instances for {@code $canary}; empty if all have the value
     * @param atMillis 0 for the time of each poll
     */
    public ExternalQuery toQuery(Collection<String> canaries, long atMillis) {
        String promql = guard.promql();
        if (promql == null)
            return new ExternalQuery(
                    ExternalQuery.Source.ALERT_RULE, Objects.requireNonNull(guard.alert()), atMillis, "");
        // The line break ends a comment.
        String text = guard.limit() == null ? "count(" + promql + "\n) or vector(0)" : promql;
        // A default value would hide a metric that is misspelled or no longer scraped.
        String presence = text.contains("vector")
                ? PromQlSelectors.list(new PromQlTemplate(promql), true).stream()
                        .map(each -> "count(" + each + ")")
                        .collect(Collectors.joining(" + "))
                : "";
        Map<String, String> values =
                Map.of("canary", canaries.isEmpty() ? "$instances" : PromQlTemplate.matchAny(canaries));
        return new ExternalQuery(
                ExternalQuery.Source.PROMETHEUS,
                PromQlTemplate.fill(text, values),
                atMillis,
                PromQlTemplate.fill(presence, values));
    }

    public State read(Reading result) {
        if (result.isMissing()) return State.UNKNOWN;
        if (guard.alert() != null && result.value() == ExternalQuery.PENDING) return State.PENDING;
        double limit = Objects.requireNonNullElse(guard.limit(), 0.0);
        return (guard.lowerLimit() ? result.value() < limit : result.value() > limit) ? State.FIRING : State.QUIET;
    }

    /** Returns what is wrong with a result that is not quiet. */
    public String describe(Reading result) {
        if (result.isMissing()) return result.missing();
        if (guard.alert() != null)
            return read(result) == State.PENDING
                    ? "the alert " + guard.alert() + " is pending"
                    : "the alert " + guard.alert() + " is firing";
        Double limit = guard.limit();
        return limit == null
                ? "its condition holds"
                : "the query returned " + format(result.value()) + ", which is past the limit of " + format(limit);
    }

    private static String format(double value) {
        return new BigDecimal(value, new MathContext(4)).stripTrailingZeros().toPlainString();
    }
}
