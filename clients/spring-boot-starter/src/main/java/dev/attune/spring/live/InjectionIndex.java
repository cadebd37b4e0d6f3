package dev.attune.spring.live;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Caches what Spring injects at each field and parameter. It creates no bean. Not thread-safe. */
final class InjectionIndex {
    private static final Set<Class<?>> COLLECTIONS = Set.of(List.class, Collection.class, Set.class, Map.class);

    private final ConfigurableListableBeanFactory factory;
    private final Map<List<Object>, Point> points = new HashMap<>();
    private final Map<Class<?>, List<String>> namesByType = new HashMap<>();
    private final Map<AnnotatedElement, ConvertedValue> values = new HashMap<>();

    /** The form in which a point receives its beans. */
    enum Shape {
        SINGLE,
        OPTIONAL,
        COLLECTION,
        PROVIDER,
        LAZY
    }

    /**
     * @param text the text of {@code @Value}, or null if the point receives beans
     * @param chosen the candidate that Spring injects if it needs only one; null if that is uncertain
     */
    record Point(
            AnnotatedElement element,
            DependencyDescriptor descriptor,
            @Nullable String text,
            Shape shape,
            List<String> candidates,
            @Nullable String chosen) {}

    private record ConvertedValue(String resolvedText, @Nullable Object value) {}

    InjectionIndex(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
    }

    /** @param element a field or a parameter */
    Point find(String bean, AnnotatedElement element) {
        return points.computeIfAbsent(List.of(bean, element), key -> inspect(bean, element));
    }

    /** Returns the value of a {@code @Value} point. Converters run again only when the resolved text has changed. */
    @Nullable Object convert(Point point, String resolvedText) {
        return values.compute(
                        point.element(),
                        (key, known) -> known != null && known.resolvedText().equals(resolvedText)
                                ? known
                                : new ConvertedValue(resolvedText, factory.resolveDependency(point.descriptor(), null)))
                .value();
    }

    List<String> findNames(Class<?> type) {
        return namesByType.computeIfAbsent(type, key -> Arrays.stream(
                        BeanFactoryUtils.beanNamesForTypeIncludingAncestors(factory, type, true, false))
                .filter(name -> !name.startsWith(SimulationScope.SCOPED_TARGET))
                .toList());
    }

    private Point inspect(String bean, AnnotatedElement element) {
        DependencyDescriptor descriptor = element instanceof Field field
                ? new DependencyDescriptor(field, true)
                : new DependencyDescriptor(MethodParameter.forParameter((Parameter) element), true);
        Value value = AnnotatedElementUtils.findMergedAnnotation(element, Value.class);
        if (value == null) value = descriptor.getAnnotatedElement().getAnnotation(Value.class);
        if (value != null) return new Point(element, descriptor, value.value(), Shape.SINGLE, List.of(), null);

        descriptor.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        List<String> injected = List.of(factory.getDependenciesForBean(bean));
        Shape shape = findShape(descriptor, injected);
        DependencyDescriptor wanted = new DependencyDescriptor(descriptor);
        if (shape != Shape.SINGLE
                && descriptor.getResolvableType().hasGenerics()
                && (shape != Shape.LAZY || COLLECTIONS.contains(descriptor.getDependencyType())))
            wanted.increaseNestingLevel();
        Class<?> type = wanted.getResolvableType().toClass();
        // A search by type visits all beans, so the recorded dependencies are used where they suffice.
        Stream<String> matching = shape == Shape.SINGLE && !injected.isEmpty()
                ? injected.stream().filter(name -> isOfType(name, type))
                : findNames(type).stream().filter(name -> shape != Shape.COLLECTION || injected.contains(name));
        List<String> candidates = matching.filter(
                        name -> !name.equals(bean) && factory.isAutowireCandidate(name, wanted))
                .toList();
        return new Point(element, descriptor, null, shape, candidates, choose(candidates, descriptor));
    }

    private Shape findShape(DependencyDescriptor descriptor, List<String> injected) {
        Class<?> type = descriptor.getDependencyType();
        if (descriptor.getAnnotation(Lazy.class) != null) return Shape.LAZY;
        if (type == Optional.class) return Shape.OPTIONAL;
        if (type == Live.class
                || ObjectFactory.class.isAssignableFrom(type)
                || type.getName().endsWith(".inject.Provider")) return Shape.PROVIDER;
        if (!COLLECTIONS.contains(type)) return Shape.SINGLE;
        return injected.stream().anyMatch(name -> isOfType(name, type) && factory.isAutowireCandidate(name, descriptor))
                ? Shape.SINGLE
                : Shape.COLLECTION;
    }

    private boolean isOfType(String name, Class<?> type) {
        Class<?> actual = factory.containsBean(name) ? factory.getType(name, false) : null;
        return actual != null && type.isAssignableFrom(actual);
    }

    private @Nullable String choose(List<String> candidates, DependencyDescriptor descriptor) {
        if (candidates.size() == 1) return candidates.get(0);
        // @Resource has its own rules.
        if (Arrays.stream(descriptor.getAnnotatedElement().getAnnotations())
                .anyMatch(each -> each.annotationType().getSimpleName().equals("Resource"))) return null;
        return Stream.concat(
                        candidates.stream()
                                .filter(name -> factory.containsBeanDefinition(name)
                                        && factory.getBeanDefinition(name).isPrimary()),
                        candidates.stream().filter(name -> name.equals(descriptor.getDependencyName())))
                .findFirst()
                .orElse(null);
    }
}
