package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.bind.BindFailureFormatter;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.beans.BeansException;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.function.SingletonSupplier;

/** Validates the {@code @Value} members of lazy and scoped beans that have no instance. It creates no bean. Thread-safe. */
final class LazyValueStep implements ReleaseStep {
    private final ConfigurableListableBeanFactory factory;
    private final LiveValues created;
    private final Predicate<String> turnedOff;
    private final Supplier<List<DeclaredPoint>> declared = SingletonSupplier.of(this::findDeclared);

    private record DeclaredPoint(String bean, ValueInjectionPoint point) {}

    private record AffectedPoint(String bean, ValueInjectionPoint point, Set<ConfigurationPropertyName> keys) {}

    /** @param turnedOff tests whether the next start omits a bean, whose keys may then be removed */
    LazyValueStep(ConfigurableListableBeanFactory factory, LiveValues created, Predicate<String> turnedOff) {
        this.factory = factory;
        this.created = created;
        this.turnedOff = turnedOff;
    }

    private List<DeclaredPoint> findDeclared() {
        List<DeclaredPoint> found = new ArrayList<>();
        for (String name : factory.getBeanDefinitionNames())
            if (!factory.containsSingleton(name))
                findPoints(name).forEach(point -> found.add(new DeclaredPoint(name, point)));
        return found;
    }

    private List<ValueInjectionPoint> findPoints(String name) {
        try {
            BeanDefinition definition = factory.getMergedBeanDefinition(name);
            // Spring injects nothing into the product of a factory bean, such as a scoped proxy.
            Class<?> type =
                    definition.isAbstract() || factory.isFactoryBean(name) ? null : factory.getType(name, false);
            return type == null
                    ? List.of()
                    : ValueInjectionPoint.ofBean(
                            ValueInjectionPoint.ofClass(type), PropertiesBean.factoryMethodOf(definition));
        } catch (BeansException | IllegalStateException | TypeNotPresentException | LinkageError missingLibrary) {
            // Such a bean cannot be created with any value.
            return List.of();
        }
    }

    private List<AffectedPoint> findAffected(PropertyDiff diff) {
        if (declared.get().isEmpty()) return List.of();
        Set<String> tracked = created.listBeans();
        List<DeclaredPoint> waiting = declared.get().stream()
                .filter(each -> !tracked.contains(each.bean) && !factory.containsSingleton(each.bean))
                .toList();
        Map<String, Set<ConfigurationPropertyName>> texts = diff.findChangedTexts(
                waiting.stream().map(each -> each.point.placeholders()).toList());
        List<AffectedPoint> affected = new ArrayList<>();
        for (DeclaredPoint each : waiting) {
            Set<ConfigurationPropertyName> keys = texts.get(each.point.placeholders());
            if (keys != null) affected.add(new AffectedPoint(each.bean, each.point, keys));
        }
        return affected;
    }

    @Override
    public void validate(PropertyDiff diff) {
        for (AffectedPoint each : findAffected(diff)) {
            Optional<RuntimeException> failure = findFailure(each, diff.newValues());
            if (failure.isEmpty() || turnedOff.test(each.bean)) continue;
            // A bean that is never used may always have failed. The first value of a key must still fit.
            boolean mistyped = failure.get() instanceof TypeMismatchException;
            if (diff.testOldValues(old -> findFailure(each, old)
                    .filter(earlier -> !mistyped || earlier instanceof TypeMismatchException)
                    .isPresent())) continue;
            throw new IllegalArgumentException(
                    each.point.describe(each.bean) + ": " + BindFailureFormatter.describe(failure.get()));
        }
    }

    private Optional<RuntimeException> findFailure(AffectedPoint affected, PropertyView values) {
        if (isExpression(affected, values)) return Optional.empty();
        try {
            factory.resolveDependency(affected.point.descriptor(), null);
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e);
        }
    }

    /** Evaluating an expression would create the beans that it names. */
    private static boolean isExpression(AffectedPoint affected, PropertyView values) {
        return values.resolveForComparison(affected.point.placeholders(), new HashSet<>())
                .contains("#{");
    }

    @Override
    public void validateDryRun(PropertyDiff diff) {
        validate(diff);
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        for (AffectedPoint each : findAffected(attempt.diff())) {
            String point = each.point.describe(each.bean);
            attempt.remarks().addFutureReader(each.keys, point + ", once that bean is created");
            if (isExpression(each, attempt.diff().newValues()))
                attempt.remarks()
                        .warn(each.keys, KeyStatus.NOT_CHECKED + "an expression of the lazy bean " + each.bean);
        }
    }

    @Override
    public void apply(ReleaseAttempt attempt) {
        forecast(attempt);
    }
}
