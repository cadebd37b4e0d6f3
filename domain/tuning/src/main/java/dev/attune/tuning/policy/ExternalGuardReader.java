package dev.attune.tuning.policy;

import dev.attune.health.guards.GuardSpec;
import dev.attune.health.verdict.Guard;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.series.PromQlTemplate;
import org.yaml.snakeyaml.nodes.Node;

/** Reads the guards that hold PromQL or name an alert. */
final class ExternalGuardReader {
    private ExternalGuardReader() {}

    static GuardSpec read(Fields fields, Guard guard) {
        if (!fields.has("promql")) return new GuardSpec.Alert(guard, fields.text("alert"));
        PromQlTemplate query = Fields.checked(fields.need("promql"), () -> new PromQlTemplate(fields.text("promql")));
        if (Double.isNaN(guard.limit()) && !query.uses("group"))
            throw Fields.error(
                    fields.node(),
                    "promql: nothing to compare with (expected: a limit, or $group in the"
                            + " query to compare the canaries with the baseline)");
        return new GuardSpec.PromQl(guard, query, fields.count("failureLimit", 0));
    }

    /** Refuses an expression that is compared between instances but would have the same value for all of them. */
    static Expression requirePerInstance(Expression expression, Node node) {
        if (Expression.calls(expression.text(), "promql") || Expression.calls(expression.text(), "alert"))
            throw Fields.error(
                    node,
                    "promql() and alert() have no value for each instance (expected: Attune's own"
                            + " metrics, or a guard with the field promql or alert)");
        return expression;
    }
}
