package dev.attune.spring.live;

import dev.attune.spring.bind.BindFailureFormatter;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.source.PropertyDiff;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport.ConditionAndOutcomes;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Evaluates {@code @ConditionalOnProperty} and {@code @ConditionalOnExpression} with the new values. It rejects a release
 * that turns off a bean which another bean requires, or turns on a bean that cannot be created or injected. It creates no
 * bean, and accepts the release where the outcome of the next start is uncertain. Thread-safe.
 */
final class ConditionStep implements ReleaseStep {
    private final ConfigurableListableBeanFactory factory;
    private final ConditionContext conditions;
    private final Map<String, ConditionAndOutcomes> report;
    private final List<ConditionalSource> sources = new ArrayList<>();
    // Those whose keys a release has tried to change. The others are as they were at startup, and need no evaluation.
    private final Set<ConditionalSource> touched = new CopyOnWriteArraySet<>();
    private final Supplier<PropertiesRegistrations> registrations;

    private record RunningContext(
            BeanDefinitionRegistry getRegistry,
            ConfigurableListableBeanFactory getBeanFactory,
            Environment getEnvironment,
            ResourceLoader getResourceLoader,
            @Nullable ClassLoader getClassLoader)
            implements ConditionContext {}

    ConditionStep(ConfigurableApplicationContext context) {
        factory = context.getBeanFactory();
        registrations = SingletonSupplier.of(() -> new PropertiesRegistrations(context.getBeanFactory()));
        conditions = new RunningContext(
                (BeanDefinitionRegistry) factory, factory, context.getEnvironment(), context, context.getClassLoader());
        report = ConditionEvaluationReport.get(factory).getConditionAndOutcomesBySource();
        report.forEach((name, outcomes) ->
                ConditionalSource.find(name, outcomes, context.getClassLoader()).ifPresent(sources::add));
    }

    /** Call this with every diff, before any step gets it. */
    void observe(PropertyDiff diff) {
        sources.stream().filter(each -> each.mayDependOn(diff.changedNames())).forEach(touched::add);
    }

    @Override
    public void validate(PropertyDiff diff) {
        Optional<String> failure = findFailure();
        // A failure that the old values have too is not caused by this release.
        if (failure.isPresent() && diff.testOldValues(old -> !findFailure().equals(failure)))
            throw new IllegalArgumentException("the next start would fail: " + failure.get());
    }

    @Override
    public void validateDryRun(PropertyDiff diff) {
        validate(diff);
    }

    @Override
    public Set<ConfigurationPropertyName> findExpressionInputs(PropertyDiff diff) {
        List<String> expressions = sources.stream()
                .flatMap(each -> MergedAnnotations.from(each.element()).stream(ConditionalOnExpression.class))
                .map(each -> each.getString("value"))
                .toList();
        return diff.findChangedTexts(expressions).values().stream()
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    /** Conditions take effect at the next start. */
    @Override
    public void apply(ReleaseAttempt attempt) {
        forecast(attempt);
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        if (attempt.diff().isHypothetical()) return;
        findSwitched(false).forEach(source -> attempt.remarks().addSwitches(PendingSwitch.listOf(source)));
    }

    private Optional<String> findFailure() {
        List<ConditionalSource> added = new ArrayList<>();
        List<ConditionalSource> removed = new ArrayList<>();
        try {
            for (ConditionalSource source : touched)
                if (source.isSwitched(conditions)) (source.atStartup().isFullMatch() ? removed : added).add(source);
            for (ConditionalSource source : added) {
                if (!isCertainlyAdded(source, removed)) continue;
                Optional<String> problem = findInvalidValue(source)
                        .or(() -> findMissingDependency(source, added))
                        .or(() -> findRival(source, added, removed));
                if (problem.isPresent())
                    return Optional.of("a condition turns on " + source.name() + ", and " + problem.get());
            }
            return findMissingBean(added, removed);
        } catch (BeanExpressionException e) {
            return Optional.of("a condition cannot be evaluated: " + BindFailureFormatter.describe(e));
        } catch (IllegalStateException | TypeNotPresentException | LinkageError missingLibrary) {
            return Optional.empty();
        }
    }

    private static boolean isCertainlyAdded(ConditionalSource source, List<ConditionalSource> removed) {
        return source.hasOneCondition()
                && removed.stream().noneMatch(outer -> source.name().matches(Pattern.quote(outer.name()) + "[#$].*"));
    }

    private List<ConditionalSource> findSwitched(boolean onAtStartup) {
        try {
            return touched.stream()
                    .filter(each -> each.atStartup().isFullMatch() == onAtStartup && each.isSwitched(conditions))
                    .toList();
        } catch (BeanExpressionException | IllegalStateException | TypeNotPresentException | LinkageError uncertain) {
            return List.of();
        }
    }

    private Optional<String> findInvalidValue(ConditionalSource source) {
        for (ValueInjectionPoint point : source.findCertainValues().toList()) {
            try {
                // An expression may name a bean that does not exist yet.
                if (!point.placeholders().contains("#{")) factory.resolveDependency(point.descriptor(), null);
            } catch (IllegalArgumentException | TypeMismatchException invalid) {
                return Optional.of(point.placeholders() + " has no valid value");
            }
        }
        return Optional.empty();
    }

    private Optional<String> findMissingDependency(ConditionalSource source, List<ConditionalSource> added) {
        return source.findRequired().stream()
                .map(DependencyDescriptor::getDependencyType)
                .filter(type -> !type.getName().startsWith("java.")
                        && sources.stream().anyMatch(each -> type.isAssignableFrom(each.beanType())))
                .filter(type ->
                        findCandidates(type).isEmpty() && added.stream().noneMatch(each -> each.mayProvide(type)))
                .map(type -> "its dependency " + type.getSimpleName() + " is turned off")
                .findFirst();
    }

    /** Finds an injection point that would have two equal candidates. */
    private Optional<String> findRival(
            ConditionalSource source, List<ConditionalSource> added, List<ConditionalSource> removed) {
        for (String dependent : factory.getBeanDefinitionNames()) {
            if (factory.getDependenciesForBean(dependent).length == 0 || !certainlyStays(dependent, removed)) continue;
            for (DependencyDescriptor point : findRequired(dependent)) {
                Class<?> type = point.getDependencyType();
                if (!type.isAssignableFrom(source.beanType())
                        || point.getResolvableType().hasGenerics()
                        || !Arrays.stream(point.getAnnotations()).allMatch(Autowired.class::isInstance)) continue;
                point.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
                String name = String.valueOf(point.getDependencyName());
                List<String> rivals = findCandidates(type);
                if (rivals.size() == 1
                        && certainlyStays(rivals.get(0), removed)
                        && !factory.getBeanDefinition(rivals.get(0)).isPrimary()
                        && !factory.containsBean(name)
                        && added.stream().noneMatch(each -> each.mayBeToldApart(name)))
                    return Optional.of(dependent + " cannot choose between it and " + rivals.get(0));
            }
        }
        return Optional.empty();
    }

    /** Returns whether the values that the calling thread sees turn a running bean off at the next start. */
    boolean isTurnedOff(String bean) {
        try {
            return !touched.isEmpty()
                    && factory.containsBeanDefinition(bean)
                    && isRemoved(bean, touched, each -> each.isSwitched(conditions));
        } catch (BeanExpressionException reportedByValidate) {
            return false;
        }
    }

    /** Returns whether a release turns a running bean on again that an earlier release turned off. */
    boolean restoresBeans(PropertyDiff diff) {
        return diff.readOldValues(() -> findSwitched(true)).stream().anyMatch(each -> !each.isSwitched(conditions));
    }

    /** A properties bean is also removed together with the last configuration class that enables it. */
    private boolean isRemoved(
            String bean, Collection<ConditionalSource> candidates, Predicate<ConditionalSource> switched) {
        List<String> own = sourcesOf(bean);
        if (candidates.stream().anyMatch(each -> own.contains(each.name()) && switched.test(each))) return true;
        List<String> enablers = registrations.get().findEnablers(bean);
        return !enablers.isEmpty()
                && enablers.stream()
                        .allMatch(name ->
                                candidates.stream().anyMatch(each -> each.name().equals(name) && switched.test(each)))
                && findSwitched(false).stream()
                        .noneMatch(each -> PropertiesRegistrations.listEnabled(each.element())
                                .contains(typeOf(bean)));
    }

    private Optional<String> findMissingBean(List<ConditionalSource> added, List<ConditionalSource> removed) {
        if (removed.isEmpty()) return Optional.empty();
        List<String> gone = findBeansOf(removed);
        for (String bean : gone) {
            if (isNamedByCondition(bean)) continue;
            for (String dependent : factory.getDependentBeans(bean)) {
                if (gone.contains(dependent) || !certainlyStays(dependent, removed)) continue;
                for (DependencyDescriptor point : findRequired(dependent)) {
                    Class<?> type = point.getDependencyType();
                    List<String> candidates = findCandidates(type);
                    if (candidates.contains(bean)
                            && gone.containsAll(candidates)
                            && added.stream().noneMatch(each -> each.mayProvide(type)))
                        return Optional.of("a condition turns off the bean " + bean + ", and " + dependent
                                + " requires a bean of type " + type.getSimpleName());
                }
            }
        }
        return Optional.empty();
    }

    private List<String> findBeansOf(List<ConditionalSource> declaring) {
        return Arrays.stream(factory.getBeanDefinitionNames())
                .filter(bean -> isRemoved(bean, declaring, each -> true))
                .toList();
    }

    /** A failed condition that names a bean, such as {@code @ConditionalOnMissingBean}, can supply its replacement. */
    private boolean isNamedByCondition(String bean) {
        Pattern name = Pattern.compile("found (different )?beans .*[ (]" + Pattern.quote(bean) + "\\b");
        return report.values().stream()
                .flatMap(ConditionalSource::stream)
                .filter(each -> !each.getOutcome().isMatch() && !ConditionalSource.isOnProperties(each))
                .anyMatch(each -> name.matcher(String.valueOf(each.getOutcome().getMessage()))
                        .find());
    }

    private boolean certainlyStays(String bean, List<ConditionalSource> removed) {
        if (!factory.containsBeanDefinition(bean)) return false;
        Class<?> type = typeOf(bean);
        return removed.stream()
                        .noneMatch(each -> each.element() instanceof Method
                                ? sourcesOf(bean).contains(each.name())
                                : each.mayProvide(type))
                && sourcesOf(bean).stream()
                        .map(report::get)
                        .filter(Objects::nonNull)
                        .flatMap(ConditionalSource::stream)
                        .allMatch(ConditionalSource::isOnProperties);
    }

    /** Returns the names in the condition report that decide whether a bean exists. */
    private List<String> sourcesOf(String bean) {
        BeanDefinition definition = factory.getMergedBeanDefinition(bean);
        Method method = PropertiesBean.factoryMethodOf(definition);
        return method == null
                ? List.of(String.valueOf(definition.getBeanClassName()).replaceFirst("\\$\\$.*", ""))
                : List.of(method.getDeclaringClass().getName(), ConditionalSource.nameOf(method));
    }

    private Class<?> typeOf(String bean) {
        return ClassUtils.getUserClass(Objects.requireNonNullElse(factory.getType(bean, false), Object.class));
    }

    private List<DependencyDescriptor> findRequired(String bean) {
        return RequiredDependencies.find(
                typeOf(bean), PropertiesBean.factoryMethodOf(factory.getMergedBeanDefinition(bean)));
    }

    private List<String> findCandidates(Class<?> type) {
        return List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(factory, type, true, false));
    }
}
