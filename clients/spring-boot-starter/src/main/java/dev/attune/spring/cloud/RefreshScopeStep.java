package dev.attune.spring.cloud;

import dev.attune.spring.live.ReleaseAttempt;
import dev.attune.spring.live.ReleaseEvents;
import dev.attune.spring.live.ReleaseStep;
import dev.attune.spring.live.SpringClasses;
import dev.attune.spring.source.PropertyDiff;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.logging.LoggingRebinder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Recreates the {@code @RefreshScope} beans that depend on a changed key, and publishes Spring Cloud's
 * {@link EnvironmentChangeEvent}. Internal to the starter.
 */
public final class RefreshScopeStep implements ReleaseStep {
    private static final String TARGET_PREFIX = "scopedTarget.";

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory factory;
    private final @Nullable RefreshScope scope;

    /** @param scope null if {@code spring.cloud.refresh.enabled} is false */
    public RefreshScopeStep(ConfigurableApplicationContext context, @Nullable RefreshScope scope) {
        this.context = context;
        this.factory = context.getBeanFactory();
        this.scope = scope;
    }

    @Override
    public void apply(ReleaseAttempt attempt) {
        RefreshScope refreshScope = scope;
        if (refreshScope == null) return;
        Map<String, Set<ConfigurationPropertyName>> affected = findAffected(attempt);
        List<String> destroyed = new ArrayList<>();
        attempt.addAfterUndo(() -> {
            destroyed.forEach(refreshScope::refresh);
            destroyed.forEach(factory::getBean);
        });
        for (String name : affected.keySet()) if (refreshScope.refresh(name)) destroyed.add(name);
        affected.forEach((name, keys) -> {

            // Created now, so that a failure belongs to this release and @Scheduled methods continue.
            if (destroyed.contains(name)) attempt.run(describe(name), keys, () -> factory.getBean(name));

            report(attempt, name, keys);
        });
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        if (scope != null) findAffected(attempt).forEach((name, keys) -> report(attempt, name, keys));
    }

    private static String describe(String name) {
        return "refresh-scoped bean " + name.substring(TARGET_PREFIX.length());
    }

    private void report(ReleaseAttempt attempt, String name, Set<ConfigurationPropertyName> keys) {
        String component = describe(name);
        attempt.reportLive(name, keys, component);
        attempt.markRecreated(name, keys);
        for (String source : findSources(name))
            if (attempt.isModified(source) && isOnlyUsedByRefreshScope(source) && isSpring(source))
                attempt.reportLive(source, attempt.keysOf(source), component);
    }

    /** Returns the beans that read a changed key or were built from a bean with new values, each with these keys. */
    private Map<String, Set<ConfigurationPropertyName>> findAffected(ReleaseAttempt attempt) {
        List<String> scoped = Arrays.stream(factory.getBeanDefinitionNames())
                .filter(name -> name.startsWith(TARGET_PREFIX) && isRefreshScoped(name))
                .toList();
        Map<String, Set<ConfigurationPropertyName>> affected = new LinkedHashMap<>();
        IndirectReads indirect = new IndirectReads(factory, attempt);
        for (String name : scoped) {
            Set<ConfigurationPropertyName> bound = indirect.findBoundKeys(name);
            if (!bound.isEmpty() || indirect.mayHaveRead(name)) affected.put(name, new HashSet<>(bound));
        }
        boolean grown = true;
        while (grown) {
            grown = false;
            for (String name : scoped) {
                Set<ConfigurationPropertyName> keys = attempt.keysOf(name);
                for (String source : findSources(name)) {
                    if (attempt.isModified(source)) keys.addAll(attempt.keysOf(source));
                    keys.addAll(affected.getOrDefault(TARGET_PREFIX + source, Set.of()));
                }
                if (keys.isEmpty()
                        && findSources(name).stream().noneMatch(source -> affected.containsKey(TARGET_PREFIX + source)))
                    continue;
                grown |= !affected.containsKey(name);
                grown |= affected.computeIfAbsent(name, each -> new HashSet<>()).addAll(keys);
            }
        }
        return affected;
    }

    /** Returns the dependencies of a bean, and those of the beans that only pass values on to it. */
    private Set<String> findSources(String name) {
        Set<String> sources = new HashSet<>(List.of(factory.getDependenciesForBean(name)));
        String configuration = factory.getMergedBeanDefinition(name).getFactoryBeanName();
        if (configuration != null) sources.add(configuration);
        for (String source : List.copyOf(sources))
            if (source.equals(configuration) || isConnectionDetails(source))
                sources.addAll(List.of(factory.getDependenciesForBean(source)));
        return sources;
    }

    private boolean isOnlyUsedByRefreshScope(String name) {
        return Arrays.stream(factory.getDependentBeans(name))
                .allMatch(dependent -> isRefreshScoped(dependent) || isConnectionDetails(dependent));
    }

    private boolean isRefreshScoped(String name) {
        return factory.containsBeanDefinition(name)
                && "refresh".equals(factory.getBeanDefinition(name).getScope());
    }

    private boolean isConnectionDetails(String name) {
        return className(name).endsWith("ConnectionDetails");
    }

    private boolean isSpring(String name) {
        return SpringClasses.includes(className(name));
    }

    private String className(String name) {
        Object singleton = factory.getSingleton(name);
        return singleton == null ? "" : singleton.getClass().getName();
    }

    @Override
    public void announce(PropertyDiff diff) {
        if (diff.changedKeys().isEmpty()) return;
        // The starter has done the work of these two listeners, for the changed keys only and with undo.
        ReleaseEvents.publish(
                context,
                new EnvironmentChangeEvent(context, new TreeSet<>(diff.changedKeys())),
                listener ->
                        !(listener instanceof ConfigurationPropertiesRebinder || listener instanceof LoggingRebinder));
    }
}
