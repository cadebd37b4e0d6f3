package dev.attune.spring.source;

import dev.attune.client.config.ConfigChange;
import dev.attune.model.config.ChangeForecast;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.core.env.ConfigurableEnvironment;

/** Decides what an instance may do with the unapproved content of a dry run. Internal to the starter. Not thread-safe. */
public final class DryRunScreen {
    // Each document gets a property source, which slows every lookup from then on.
    private static final int ADDED_DOCUMENTS_MAX = 100;
    private static final int MASKED_LENGTH_MIN = 4;

    private final AttuneConnection connection;
    private final ConfigurableEnvironment environment;
    private final String application;
    private final ConfigChange change;

    public DryRunScreen(
            AttuneConnection connection, ConfigurableEnvironment environment, String application, ConfigChange change) {
        this.connection = connection;
        this.environment = environment;
        this.application = application;
        this.change = change;
    }

    /** Returns whether the check would delay real updates. The SDK has the same limit, but does not see the keys of profile documents. */
    public boolean isTooLarge() {
        return connection
                .listImports(application)
                .anyMatch(files -> files.countAddedDocuments(change) > ADDED_DOCUMENTS_MAX
                        || files.changed(change).size() > ChangeForecast.CHANGED_KEYS_MAX);
    }

    /** Returns the keys that could read a secret of this process through a placeholder. */
    public List<String> listNewPlaceholders() {
        return connection.trying(application, change, () -> {
            PropertyView before = new PropertyView(environment);
            PropertyView after = new PropertyView(environment);
            return connection.listNewPlaceholders(
                    application,
                    change,
                    name -> after.findWinner(name) != null
                            || connection.inspect(application, change.before(), () -> before.findWinner(name) != null));
        });
    }

    /** Masks the values that placeholders take from outside Attune. A changed key can make an unchanged one invalid. */
    public String maskHostValues(String message) {
        return connection.inspect(application, change.after(), () -> {
            PropertyView view = new PropertyView(environment);
            Set<String> references = new HashSet<>();
            for (AttunePropertySource source : connection.sources(environment))
                for (String key : source.getPropertyNames())
                    view.resolveForComparison(String.valueOf(source.getProperty(key)), references);
            String masked = message;
            for (String name : references) {
                PropertyView.Winner winner = view.findWinner(name);
                String value =
                        winner == null || connection.source(winner.source().getName()) != null ? null : winner.text();
                if (value != null && value.length() >= MASKED_LENGTH_MIN) masked = masked.replace(value, "***");
            }
            return masked;
        });
    }
}
