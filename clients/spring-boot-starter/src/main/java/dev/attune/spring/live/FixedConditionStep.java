package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.source.AttuneConnection;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.util.List;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/** Warns of values that contradict a condition which was decided ahead of time. Public only for generated code. Thread-safe. */
public final class FixedConditionStep implements ReleaseStep {
    static final String BEAN = "attuneFixedConditions";

    private static final Log LOG = LogFactory.getLog(FixedConditionStep.class);

    private final List<FixedCondition> conditions;

    public FixedConditionStep(List<FixedCondition> conditions) {
        this.conditions = List.copyOf(conditions);
    }

    /** Logs each condition that a value from Attune contradicts. The lookups do not count as reads. */
    void logContradictions(AttuneConnection connection, ConfigurableEnvironment environment) {
        PropertyView values = new PropertyView(environment);
        for (String application : connection.applications())
            for (FixedCondition condition : conditions) {
                List<String> keys = connection.inspect(
                        application,
                        connection.activeSnapshot(application),
                        () -> condition.findContradiction(values).stream()
                                .filter(key -> isFrom(application, key, values, connection))
                                .sorted()
                                .toList());
                if (!keys.isEmpty())
                    LOG.warn("The condition of " + condition.source() + " ignores " + String.join(", ", keys)
                            + " from Attune, because it was decided ahead of time with another value. Set the value"
                            + " in the build, for example in the bundled application.properties.");
            }
    }

    private static boolean isFrom(String application, String key, PropertyView values, AttuneConnection connection) {
        PropertyView.Winner winner = values.findWinner(key);
        var source = winner == null ? null : connection.source(winner.source().getName());
        return source != null && source.application().equals(application);
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        PropertyDiff diff = attempt.diff();
        if (diff.isHypothetical()) return;
        for (FixedCondition condition : conditions)
            for (String key : diff.readNewValues(() -> condition.findContradiction(diff.newValues())))
                attempt.remarks()
                        .warn(Set.of(PropertyDiff.nameOf(key)), KeyStatus.CONDITION_FIXED + condition.source());
    }

    @Override
    public void apply(ReleaseAttempt attempt) {
        forecast(attempt);
    }
}
