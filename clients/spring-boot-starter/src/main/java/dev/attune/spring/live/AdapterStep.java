package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.adapter.AdapterRegistry;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import dev.attune.spring.source.PropertyDiff;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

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
            for (ConfigurationPropertyName key : keys)
                attempt.reportForAdapter(
                        key,
                        change.restartReason(key)
                                .map(reason -> new Finding("", Effect.RESTART_REQUIRED, component + ": " + reason))
                                .orElse(new Finding("", Effect.LIVE, component)));
        }
    }
}
