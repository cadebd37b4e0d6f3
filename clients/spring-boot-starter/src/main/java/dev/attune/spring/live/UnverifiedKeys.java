package dev.attune.spring.live;

import dev.attune.spring.adapter.AdapterRegistry;
import dev.attune.spring.dryrun.SimulationTrace;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import dev.attune.spring.source.PropertyDiff;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Collects the changed keys whose effect on the next start could not be checked, each with the first reason. Not thread-safe. */
final class UnverifiedKeys {
    private final SimulationScope scope;
    private final Set<ConfigurationPropertyName> checkedElsewhere;
    private final Map<ConfigurationPropertyName, String> reasons = new TreeMap<>();
    private final Map<String, Set<ConfigurationPropertyName>> followed = new HashMap<>();

    UnverifiedKeys(SimulationScope scope, AdapterRegistry adapters) {
        this.scope = scope;
        // A login at a new database URL says nothing about the schema.
        this.checkedElsewhere = scope.diff.changedNames().stream()
                .filter(key -> StartupRules.isFullyChecked(key)
                        || EndpointExposure.addsOnlyStandardEndpoints(scope, key)
                        || (!adapters.handling(Set.of(key)).isEmpty()
                                && !key.toString().endsWith("url")))
                .collect(Collectors.toSet());
    }

    boolean hasUncheckedProperties() {
        return !scope.boundKeys.values().stream().allMatch(checkedElsewhere::containsAll);
    }

    /** Adds the keys of each bean that passes different input to unknown code in two simulated starts. */
    void compare(BeanSimulator before, BeanSimulator after, Supplier<BeanSimulator> repetition) {
        for (BeanSimulator start : List.of(before, after))
            for (String bean : start.listBeans())
                start.stateOf(bean).keys.stream()
                        .map(PropertyDiff::nameOf)
                        .filter(scope.diff.changedNames()::contains)
                        .forEach(key -> followed.computeIfAbsent(bean, each -> new HashSet<>())
                                .add(key));

        Map<String, String> unexplained = new LinkedHashMap<>();
        for (String bean : after.listBeans()) {
            SimulationTrace trace = after.traceOf(bean);
            if (after.stateOf(bean).incomplete || trace.failure().isPresent())
                add(findInputs(after, List.of(bean)), "bean " + bean + " cannot be simulated");
            trace.findDifference(before.traceOf(bean)).ifPresent(destination -> {
                String reason = "in bean " + shorten(bean) + ", the change reaches " + destination;
                Set<ConfigurationPropertyName> inputs = findInputs(after, List.of(bean));
                if (inputs.isEmpty()) unexplained.put(bean, reason);
                add(inputs, reason);
            });
            if (trace.hasEnvironmentEscaped()
                    && !after.stateOf(bean).members().callbacks().isEmpty())
                add(
                        findUnchecked(scope.diff.changedNames())
                                .filter(key -> scope.isReadBy(KeyReader.RUNTIME, key))
                                .toList(),
                        "bean " + bean + " may look the key up at startup");
        }
        if (unexplained.isEmpty() || !reasons.isEmpty()) return;
        // Such a bean got the change through a bean that another bean modified, unless it just uses a random value.
        BeanSimulator again = repetition.get();
        unexplained.forEach((bean, reason) -> {
            if (again.traceOf(bean).findDifference(after.traceOf(bean)).isEmpty())
                add(findInputs(after, after.listBeans()), reason);
        });
    }

    /** Returns the changed keys that these beans or their dependencies get. */
    private Set<ConfigurationPropertyName> findInputs(BeanSimulator start, List<String> beans) {
        Set<ConfigurationPropertyName> keys = new HashSet<>();
        Set<String> visited = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(beans);
        while (!open.isEmpty()) {
            String bean = open.pop();
            if (!visited.add(bean)) continue;
            keys.addAll(followed.getOrDefault(bean, Set.of()));
            findUnchecked(scope.boundKeys.getOrDefault(bean, Set.of())).forEach(keys::add);
            open.addAll(start.stateOf(bean).dependencies);
        }
        return keys;
    }

    /** Adds the keys that a real start reads outside of the simulated code, and returns all keys. */
    Map<ConfigurationPropertyName, String> complete(BeanSetChange change) {
        scope.boundKeys.forEach((bean, keys) -> {
            if (!scope.isSimulated(bean))
                add(findUnchecked(keys).toList(), "Spring's use of bean " + shorten(bean) + " is not simulated");
        });
        scope.readKeys.forEach((bean, keys) -> add(
                findUnchecked(keys)
                        .filter(key ->
                                !isFollowed(bean, key) && !change.turnedOff().contains(bean))
                        .toList(),
                "bean " + shorten(bean) + " reads the key in code that is not simulated"));
        findUnchecked(scope.diff.changedNames()).forEach(key -> {
            boolean atStartup = scope.isReadBy(KeyReader.STARTUP, key);
            if (atStartup && !change.switched().isEmpty())
                add(
                        List.of(key),
                        "conditions add or remove "
                                + change.switched().stream()
                                        .map(UnverifiedKeys::shorten)
                                        .toList());
            if (atStartup || KeyStatusResolver.isReadEarly(key))
                add(List.of(key), "Spring Boot or a condition reads the key outside of any bean");
            if (scope.isKeyOrParentReadBy(KeyReader.MAIN, key)) add(List.of(key), "the main method reads the key");
            if (change.mayAdd()) add(List.of(key), "a changed condition or profile may add beans that read the key");
        });
        add(
                scope.diff.changedNames().stream()
                        .filter(key ->
                                scope.isKeyOrParentReadBy(KeyReader.EARLY, key) && !KeyStatusResolver.isReadEarly(key))
                        .toList(),
                "the key is read before the application context exists");
        add(scope.diff.findChangedDirectives(), "the next start loads other files");
        return reasons;
    }

    private boolean isFollowed(String bean, ConfigurationPropertyName key) {
        Set<ConfigurationPropertyName> bound = scope.boundKeys.getOrDefault(bean, Set.of());
        // The reader of a key with a placeholder also looks up the key that the placeholder names.
        return followed.getOrDefault(bean, Set.of()).contains(key)
                || bound.contains(key)
                || scope.diff.dependentsOf(key).stream()
                        .anyMatch(each -> bound.contains(each) || checkedElsewhere.contains(each));
    }

    private Stream<ConfigurationPropertyName> findUnchecked(Set<ConfigurationPropertyName> keys) {
        return keys.stream().filter(key -> !checkedElsewhere.contains(key));
    }

    private void add(Collection<ConfigurationPropertyName> keys, String reason) {
        keys.forEach(key -> reasons.putIfAbsent(key, reason));
    }

    /** Removes the package from a name that Spring has derived from a class name. */
    private static String shorten(String name) {
        return name.replaceFirst(".*\\..*\\.(?=[A-Z])", "");
    }
}
