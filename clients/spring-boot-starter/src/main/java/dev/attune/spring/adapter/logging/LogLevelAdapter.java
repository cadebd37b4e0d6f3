package dev.attune.spring.adapter.logging;

import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.Environment;

/** Applies {@code logging.level.*}. Sets only the levels that a release changes, so a manually set level stays. */
public final class LogLevelAdapter implements ComponentAdapter {
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("logging.level");

    private final LoggingSystem system;
    private final LoggerGroups groups;
    // The level of each logger before a release first set it. Unknown for loggers that were configured at startup.
    private final Map<String, LogLevel> originalLevels = new HashMap<>();
    private volatile Map<String, LogLevel> appliedLevels;

    /** Creates the adapter with the levels that Spring Boot applied at startup. */
    public LogLevelAdapter(LoggingSystem system, LoggerGroups groups, Environment environment) {
        this.system = system;
        this.groups = groups;
        this.appliedLevels = bindLevels(Binder.get(environment));
    }

    @Override
    public String name() {
        return "logging";
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return PREFIX.isAncestorOf(key);
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        bindLevels(change.binder());
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        Map<String, LogLevel> previous = appliedLevels;
        Map<String, LogLevel> next = bindLevels(change.binder());
        undo.add(() -> appliedLevels = previous);
        appliedLevels = next;
        Set<String> loggers = new HashSet<>(previous.keySet());
        loggers.addAll(next.keySet());
        for (String logger : loggers) {
            LogLevel level = next.get(logger);
            if (level == previous.get(logger)) continue;
            LogLevel current = configuredLevel(logger);
            if (!previous.containsKey(logger)) originalLevels.compute(logger, (name, known) -> current);
            undo.add(() -> system.setLogLevel(logger, current));
            system.setLogLevel(logger, level == null ? defaultLevel(logger) : level);
        }
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        for (String logger : appliedLevels.keySet())
            values.put(PREFIX + "." + logger, String.valueOf(configuredLevel(logger)));
        return values;
    }

    private Map<String, LogLevel> bindLevels(Binder binder) {
        Map<String, LogLevel> levels = new HashMap<>();
        Map<String, LogLevel> ownLevels = new HashMap<>();
        binder.bind(PREFIX, Bindable.mapOf(String.class, LogLevel.class))
                .orElse(Map.of())
                .forEach((name, level) -> {
                    LoggerGroup group = groups.get(name);
                    List<String> members = group == null ? List.of() : group.getMembers();
                    members.forEach(member -> levels.put(member, level));
                    if (members.isEmpty()) ownLevels.put(isRoot(name) ? LoggingSystem.ROOT_LOGGER_NAME : name, level);
                });
        // A logger's own level takes precedence over the level of its group.
        levels.putAll(ownLevels);
        return levels;
    }

    private @Nullable LogLevel configuredLevel(String logger) {
        LoggerConfiguration configuration = system.getLoggerConfiguration(logger);
        return configuration == null ? null : configuration.getConfiguredLevel();
    }

    /** Returns the level for a logger whose key was removed; null to inherit the parent's level. */
    private @Nullable LogLevel defaultLevel(String logger) {
        LogLevel original = originalLevels.get(logger);
        return original == null && isRoot(logger) ? LogLevel.INFO : original;
    }

    private static boolean isRoot(String logger) {
        return logger.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME);
    }
}
