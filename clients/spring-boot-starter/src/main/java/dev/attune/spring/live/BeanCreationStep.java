package dev.attune.spring.live;

import dev.attune.spring.adapter.AdapterRegistry;
import dev.attune.spring.bind.ReleaseBinder;
import dev.attune.spring.dryrun.CodeSimulation;
import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Simulates the next start with the old values and with the new values. It rejects a release if a bean certainly throws only with the new
 * values. A key is <em>unverified</em> if its change reaches code that the simulation does not follow. Not thread-safe.
 */
final class BeanCreationStep implements ReleaseStep {
    static final String REJECT_UNVERIFIED = "attune.validation.reject-unverified";

    // Spring Boot reads these keys at startup to set up its own components.
    private static final Pattern BOOT_KEYS = Pattern.compile("(server|management|logging|spring\\.datasource)\\..*");
    private static final int NAMED_KEYS_MAX = 10;
    // Each explored path costs one more simulated start. Further beans stay unverified.
    private static final int EXPLORED_BEANS_MAX = 8;

    private final ConfigurableApplicationContext context;
    private final PropertiesBeanRegistry registry;
    private final KeyReadLog reads;
    private final ConditionStep conditions;
    private final AdapterRegistry adapters;
    private final boolean rejectUnverified;
    private final ReleaseBinder binder;
    private final InjectionIndex index;
    // An earlier release can make the next start read keys that the real start did not read.
    private final Set<ConfigurationPropertyName> simulatedReads = new HashSet<>();
    // The startup value of each changed key that may decide which beans exist.
    private final Map<String, Optional<String>> conditionValues = new HashMap<>();
    private Map<String, Optional<String>> checkedValues = Map.of();
    private Map<ConfigurationPropertyName, String> unverified = Map.of();

    BeanCreationStep(
            ConfigurableApplicationContext context,
            PropertiesBeanRegistry registry,
            KeyReadLog reads,
            ConditionStep conditions,
            AdapterRegistry adapters,
            boolean rejectUnverified) {
        this.context = context;
        this.registry = registry;
        this.reads = reads;
        this.conditions = conditions;
        this.adapters = adapters;
        this.rejectUnverified = rejectUnverified;
        this.binder = new ReleaseBinder(context);
        this.index = new InjectionIndex(context.getBeanFactory());
    }

    @Override
    public void validate(PropertyDiff diff) {
        unverified = check(diff);
        checkedValues = listNewValues(diff);
        if (rejectUnverified && !unverified.isEmpty())
            throw new IllegalArgumentException("the next start is not verified, and " + REJECT_UNVERIFIED + " is set: "
                    + abbreviate(unverified.entrySet().stream()
                            .map(each -> each.getKey() + " (" + each.getValue() + ")")
                            .toList()));
    }

    @Override
    public void apply(ReleaseAttempt attempt) {
        // Another release can be validated between the vote on a release and its commit.
        attempt.reportUnverified(
                checkedValues.equals(listNewValues(attempt.diff())) ? unverified : check(attempt.diff()));
    }

    private static Map<String, Optional<String>> listNewValues(PropertyDiff diff) {
        return diff.changedKeys().stream().collect(Collectors.toMap(key -> key, diff::newValue));
    }

    private Map<ConfigurationPropertyName, String> check(PropertyDiff diff) {
        SimulationScope scope = new SimulationScope(context, binder, registry.all(), reads, diff);
        UnverifiedKeys keys = new UnverifiedKeys(scope, adapters);
        BeanSetChange change = findChange(scope);
        if (scope.isAffected()
                || keys.hasUncheckedProperties()
                || !change.switched().isEmpty()
                || !Collections.disjoint(simulatedReads, diff.changedNames())) {
            BeanSetChange old = conditionValues.isEmpty() && change.switched().isEmpty()
                    ? change
                    : diff.readOldValues(conditions::findChange);
            // Both starts must know equally much about other beans, or their traces would always differ.
            BeanSetChange baseline = new BeanSetChange(
                    old.switched(), old.turnedOn(), old.turnedOff(), change.uncertain(), change.mayAdd());
            Function<CodeSimulation, BeanSimulator> oldStart =
                    simulation -> diff.readOldValues(() -> start(simulation, scope, baseline, diff.oldValues()));
            Function<CodeSimulation, BeanSimulator> newStart =
                    simulation -> start(simulation, scope, change, diff.newValues());
            BeanSimulator before = oldStart.apply(new CodeSimulation());
            BeanSimulator after = newStart.apply(new CodeSimulation());

            List<String> beans = after.listBeans().stream()
                    .filter(bean -> !change.uncertain().contains(bean)
                            && before.traceOf(bean).failure().isEmpty())
                    .toList();
            for (String bean : beans) after.traceOf(bean).failure().ifPresent(failure -> reject(bean, failure, diff));
            beans.stream()
                    .filter(bean -> after.traceOf(bean).hasUnknownBranch()
                            && after.traceOf(bean)
                                    .findDifference(before.traceOf(bean))
                                    .isPresent())
                    .limit(EXPLORED_BEANS_MAX)
                    .forEach(bean -> explore(bean, newStart)
                            .filter(failure -> explore(bean, oldStart).isEmpty())
                            .ifPresent(failure -> reject(bean, failure, diff)));

            for (String bean : beans)
                after.stateOf(bean).keys.forEach(key -> simulatedReads.add(PropertyDiff.nameOf(key)));
            keys.compare(before, after, () -> newStart.apply(new CodeSimulation()));
        }
        return keys.complete(change);
    }

    /** Profiles and the application's own conditions are not evaluated, so a change to their keys can add or remove beans. */
    private BeanSetChange findChange(SimulationScope scope) {
        for (String key : scope.diff.changedKeys())
            if (key.startsWith("spring.profiles.")
                    || (!BOOT_KEYS.matcher(key).matches()
                            && scope.isReadBy(KeyReader.STARTUP, PropertyDiff.nameOf(key))))
                conditionValues.computeIfAbsent(key, scope.diff::oldValue);
        BeanSetChange known = conditions.findChange();
        long changed = conditionValues.entrySet().stream()
                .filter(each -> !scope.diff.newValue(each.getKey()).equals(each.getValue()))
                .count();
        if (changed == 0 || (changed == 1 && !known.switched().isEmpty())) return known;
        Set<String> uncertain = new HashSet<>(known.uncertain());
        scope.listBeans().stream()
                .filter(scope::isSimulated)
                .filter(scope::hasCustomCondition)
                .forEach(uncertain::add);
        return new BeanSetChange(known.switched(), known.turnedOn(), known.turnedOff(), uncertain, true);
    }

    private BeanSimulator start(
            CodeSimulation simulation, SimulationScope scope, BeanSetChange change, PropertyView view) {
        BeanSimulator beans = new BeanSimulator(simulation, scope, index, change, view);
        beans.start();
        return beans;
    }

    private static Optional<String> explore(String bean, Function<CodeSimulation, BeanSimulator> start) {
        return CodeSimulation.findCertainFailure(
                bean, simulation -> start.apply(simulation).traceOf(bean));
    }

    private static void reject(String bean, String failure, PropertyDiff diff) {
        throw new IllegalArgumentException("the next start would fail: creating the bean " + bean + " throws " + failure
                + "; changed keys: " + abbreviate(diff.changedKeys()));
    }

    private static String abbreviate(Collection<String> keys) {
        return keys.stream().limit(NAMED_KEYS_MAX).collect(Collectors.joining(", "))
                + (keys.size() > NAMED_KEYS_MAX ? " and more" : "");
    }
}
