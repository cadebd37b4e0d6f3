package dev.attune.spring.live;

import dev.attune.spring.source.PropertyDiff;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport.ConditionAndOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport.ConditionAndOutcomes;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportResource;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * A class or {@code @Bean} method that has a condition on properties.
 *
 * @param name the name in Spring Boot's condition report: the class, or {@code class#method}
 * @param atStartup the outcomes of its conditions when the application started
 * @param keys the keys that its conditions read; empty if it may read any key, as an expression can
 */
record ConditionalSource(
        String name,
        AnnotatedElement element,
        ConditionAndOutcomes atStartup,
        Supplier<Set<ConfigurationPropertyName>> keys) {
    private static final Pattern PROPERTY_CONDITIONS =
            Pattern.compile("org\\.springframework\\.boot\\..*\\.On(Property|Expression)Condition");
    private static final Set<String> PROPERTY_ANNOTATIONS = Set.of(
            ConditionalOnProperty.class.getName(),
            "org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty");

    /** Returns nothing if no condition on properties was evaluated, or the class cannot be loaded. */
    static Optional<ConditionalSource> find(String name, ConditionAndOutcomes outcomes, @Nullable ClassLoader loader) {
        if (stream(outcomes).noneMatch(ConditionalSource::isOnProperties)) return Optional.empty();
        try {
            Class<?> type = ClassUtils.forName(name.replaceFirst("#.*", ""), loader);
            Stream<? extends AnnotatedElement> elements = name.contains("#")
                    ? beanMethods(type).filter(method -> name.equals(nameOf(method)))
                    : Stream.of(type);
            return elements.findFirst()
                    .map(element -> new ConditionalSource(
                            name, element, outcomes, SingletonSupplier.of(() -> findKeys(element))));
        } catch (ClassNotFoundException | LinkageError missingLibrary) {
            return Optional.empty();
        }
    }

    private static Set<ConfigurationPropertyName> findKeys(AnnotatedElement element) {
        MergedAnnotations annotations = MergedAnnotations.from(element);
        Set<ConfigurationPropertyName> keys = new HashSet<>();
        if (annotations.isPresent(ConditionalOnExpression.class)) return keys;
        for (MergedAnnotation<?> each : annotations) listKeys(each).forEach(key -> keys.add(PropertyDiff.nameOf(key)));
        return keys;
    }

    /** Returns the keys that an annotation tests; none unless it is a condition on named properties. */
    static List<String> listKeys(MergedAnnotation<?> annotation) {
        if (!PROPERTY_ANNOTATIONS.contains(annotation.getType().getName())) return List.of();
        String prefix = annotation.getString("prefix").strip();
        String dot = prefix.isEmpty() || prefix.endsWith(".") ? "" : ".";
        return Stream.of("name", "value")
                .flatMap(attribute -> Arrays.stream(annotation.getStringArray(attribute)))
                .map(key -> prefix + dot + key)
                .toList();
    }

    /** Returns false if none of these keys can turn this source on or off. */
    boolean mayDependOn(Set<ConfigurationPropertyName> names) {
        return keys.get().isEmpty() || keys.get().stream().anyMatch(names::contains);
    }

    static String nameOf(Method method) {
        return method.getDeclaringClass().getName() + "#" + method.getName();
    }

    static Stream<ConditionAndOutcome> stream(ConditionAndOutcomes outcomes) {
        return StreamSupport.stream(outcomes.spliterator(), false);
    }

    static boolean isOnProperties(ConditionAndOutcome outcome) {
        return PROPERTY_CONDITIONS
                .matcher(outcome.getCondition().getClass().getName())
                .matches();
    }

    /** Returns whether the values that the calling thread sees turn this source on or off. */
    boolean isSwitched(ConditionContext context) {
        AnnotatedTypeMetadata metadata = () -> MergedAnnotations.from(element);
        return stream(atStartup)
                .filter(ConditionalSource::isOnProperties)
                .anyMatch(each -> ((SpringBootCondition) each.getCondition())
                                .getMatchOutcome(context, metadata)
                                .isMatch()
                        != each.getOutcome().isMatch());
    }

    /** Returns whether its one condition decides alone. */
    boolean hasOneCondition() {
        return countConditions(element) == 1;
    }

    /** Returns the type of the bean that it declares. */
    Class<?> beanType() {
        return element instanceof Method method ? method.getReturnType() : (Class<?>) element;
    }

    List<DependencyDescriptor> findRequired() {
        return RequiredDependencies.find(beanType(), element instanceof Method method ? method : null);
    }

    /** Returns whether Spring may choose between its bean and another one at an injection point with this name. */
    boolean mayBeToldApart(String point) {
        return Pattern.compile(
                        "Primary|Fallback|Priority|Candidate=false|[\"#$.](?i)" + Pattern.quote(point) + "[\"\\[]")
                .matcher(name + Arrays.toString(element.getAnnotations()))
                .find();
    }

    /** Returns the {@code @Value} members that the next start certainly resolves, once this source is turned on. */
    Stream<ValueInjectionPoint> findCertainValues() {

        if (!(element instanceof Class<?> type)) return ValueInjectionPoint.ofFactoryMethod((Method) element).stream();
        return Stream.concat(
                ValueInjectionPoint.ofClass(type).stream(),
                beanMethods(type)
                        .filter(method -> countConditions(method) == 0)
                        .flatMap(method -> ValueInjectionPoint.ofFactoryMethod(method).stream()));
    }

    /** Returns false only if this source cannot define a bean of a type. */
    boolean mayProvide(Class<?> wanted) {
        return mayProvide(element, wanted);
    }

    private static boolean mayProvide(AnnotatedElement source, Class<?> wanted) {
        Class<?> type = source instanceof Method method ? method.getReturnType() : (Class<?>) source;
        if (wanted.isAssignableFrom(type) || FactoryBean.class.isAssignableFrom(type)) return true;
        if (source instanceof Method) return type.isAssignableFrom(wanted);
        return importsBeans(type)
                || Stream.concat(beanMethods(type), Arrays.stream(type.getDeclaredClasses()))
                        .anyMatch(member -> mayProvide(member, wanted));
    }

    /** Returns whether a class brings in beans that are declared elsewhere, other than properties beans. */
    private static boolean importsBeans(Class<?> type) {
        MergedAnnotations annotations = MergedAnnotations.from(type);
        return annotations.isPresent(ComponentScan.class)
                || annotations.isPresent(ImportResource.class)
                || annotations.stream(Import.class)
                        .anyMatch(each -> each.getRoot().getType() != EnableConfigurationProperties.class);
    }

    private static long countConditions(AnnotatedElement source) {
        return MergedAnnotations.from(source).stream(Conditional.class).count();
    }

    static Stream<Method> beanMethods(Class<?> type) {
        return Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(
                type, method -> AnnotatedElementUtils.hasAnnotation(method, Bean.class)));
    }
}
