package dev.attune.spring.live;

import dev.attune.spring.adapter.AdapterRegistry;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.source.PropertyDiff;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Passes a release to the adapters that handle a changed key. */
final class AdapterStep implements ReleaseStep {
    private final AdapterRegistry adapters;
    private final Environment environment;

    AdapterStep(AdapterRegistry adapters, Environment environment) {
        this.adapters = adapters;
        this.environment = environment;
    }

    @Override
    public void validate(PropertyDiff diff) {
        for (ComponentAdapter adapter : adapters.handling(diff.changedNames()))
            adapter.validate(new AdapterChange(diff, environment, false));
    }

    @Override
    public void validateDryRun(PropertyDiff diff) {
        for (ComponentAdapter adapter : adapters.handling(diff.changedNames()))
            if (adapter.validatesDryRuns()) adapter.validate(new AdapterChange(diff, environment, true));
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        run(attempt, true);
    }

    @Override
    public void apply(ReleaseAttempt attempt) {
        run(attempt, false);
    }

    private void run(ReleaseAttempt attempt, boolean dryRun) {
        PropertyDiff diff = attempt.diff();
        for (ComponentAdapter adapter : adapters.handling(diff.changedNames())) {
            Set<ConfigurationPropertyName> keys =
                    diff.changedNames().stream().filter(adapter::handles).collect(Collectors.toSet());
            String component = "adapter " + adapter.name();
            AdapterChange change = new AdapterChange(diff, environment, dryRun);
            attempt.run(component, keys, () -> {
                adapter.forecast(change);
                if (!dryRun) adapter.apply(change, attempt);
            });
            boolean skipped = dryRun && !adapter.validatesDryRuns() && hasValidation(adapter);
            for (ConfigurationPropertyName key : keys) {
                attempt.reportForAdapter(key, change.toFinding(key, component));
                change.findSkippedCheck(key).ifPresent(reason -> attempt.reportUnchecked(key, reason));
                if (skipped) attempt.reportUnchecked(key, component + " does not validate dry runs");
            }
        }
    }

    private static boolean hasValidation(ComponentAdapter adapter) {
        Method validate = ClassUtils.getMethodIfAvailable(adapter.getClass(), "validate", PropertyChange.class);
        return validate == null || validate.getDeclaringClass() != ComponentAdapter.class;
    }
}
