package dev.attune.spring.source;

import dev.attune.client.config.ConfigChange;
import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.PlainKeys;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.function.SingletonSupplier;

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
            Predicate<String> isSetByHost = name -> isSetByHost(after, name)
                    || connection.inspect(application, change.before(), () -> isSetByHost(before, name));
            Supplier<PlainKeys> plain = SingletonSupplier.of(() -> new PlainKeys(
                    connection
                            .listImports(application)
                            .flatMap(files -> files.listWritten(change).stream())
                            .toList(),
                    isSetByHost));
            Predicate<String> isSet = name -> after.findWinner(name) != null
                    || connection.inspect(application, change.before(), () -> before.findWinner(name) != null);
            return connection.listNewPlaceholders(
                    application, change, isSet, name -> plain.get().mayRevealSecret(name));
        });
    }

    /** Binding and placeholders match the spellings of a name by different rules. */
    private boolean isSetByHost(PropertyView view, String name) {
        return Stream.of(view.findWinner(name), view.findReferenced(name))
                .filter(Objects::nonNull)
                .map(winner -> connection.source(winner.source().getName()))
                .anyMatch(source -> source == null || !source.application().equals(application));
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
