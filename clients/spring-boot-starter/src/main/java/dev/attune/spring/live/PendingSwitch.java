package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesTypes;
import dev.attune.spring.source.PropertyDiff;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * A key whose value turns on a feature at the next start. Nothing reads the feature's settings until then.
 *
 * @param settings the keys that the feature's class declares. It may read others
 */
record PendingSwitch(ConfigurationPropertyName key, List<ConfigurationPropertyName> settings) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([\\w.-]+)");

    /** Returns the switches of a source that the next start adds. */
    static List<PendingSwitch> listOf(ConditionalSource source) {
        List<ConfigurationPropertyName> settings = listSettings(source);
        Stream<ConfigurationPropertyName> ofExpressions = MergedAnnotations.from(source.element()).stream(
                        ConditionalOnExpression.class)
                .flatMap(each -> listPlaceholders(each.getString("value")));
        return Stream.concat(source.keys().get().stream(), ofExpressions)
                .sorted()
                .map(key -> new PendingSwitch(key, settings))
                .toList();
    }

    private static List<ConfigurationPropertyName> listSettings(ConditionalSource source) {
        List<ConfigurationPropertyName> keys = new ArrayList<>();
        try {
            addSettings(source.element(), new HashSet<>(), keys);
        } catch (IllegalStateException | TypeNotPresentException | LinkageError missingLibrary) {
            // The keys that were found so far still help.
        }
        return keys;
    }

    /** Adds the keys of a class or {@code @Bean} method, and of the beans that it declares or imports. */
    private static void addSettings(
            AnnotatedElement element, Set<AnnotatedElement> visited, List<ConfigurationPropertyName> keys) {
        if (!visited.add(element)) return;
        Method method = element instanceof Method each ? each : null;
        Class<?> type = method == null ? (Class<?>) element : method.getReturnType();
        addProperties(element, type, keys);
        addProperties(type, type, keys);
        for (Class<?> each : PropertiesRegistrations.listEnabled(element)) addProperties(each, each, keys);
        for (ValueInjectionPoint each : ValueInjectionPoint.ofBean(ValueInjectionPoint.ofClass(type), method))
            listPlaceholders(each.placeholders()).forEach(keys::add);
        for (DependencyDescriptor each : RequiredDependencies.find(type, method))
            addProperties(each.getDependencyType(), each.getDependencyType(), keys);
        if (method != null) return;
        ConditionalSource.beanMethods(type).forEach(each -> addSettings(each, visited, keys));
        for (Class<?> each : type.getDeclaredClasses()) addSettings(each, visited, keys);
        MergedAnnotations.from(type).stream(Import.class)
                .flatMap(each -> Arrays.stream(each.getClassArray("value")))
                .forEach(each -> addSettings(each, visited, keys));
    }

    private static void addProperties(AnnotatedElement element, Class<?> type, List<ConfigurationPropertyName> keys) {
        ConfigurationProperties annotation =
                AnnotatedElementUtils.findMergedAnnotation(element, ConfigurationProperties.class);
        if (annotation != null) keys.addAll(PropertiesTypes.listKeys(type, PropertyDiff.nameOf(annotation.prefix())));
    }

    private static Stream<ConfigurationPropertyName> listPlaceholders(String text) {
        return PLACEHOLDER.matcher(text).results().map(each -> PropertyDiff.nameOf(each.group(1)));
    }

    /** Returns whether the feature's class declares a key, or the map or list that contains it. */
    boolean declares(ConfigurationPropertyName name) {
        return PropertyDiff.listPath(name).anyMatch(settings::contains);
    }

    /** Returns whether one of these keys is a setting with the prefix of the switch. */
    boolean hasSettingAmong(Stream<ConfigurationPropertyName> names) {
        return names.anyMatch(each -> isBeside(each) && !each.equals(key));
    }

    /** Returns whether a key has the prefix of the switch. */
    boolean isBeside(ConfigurationPropertyName name) {
        return key.getNumberOfElements() > 1 && key.getParent().isAncestorOf(name);
    }
}
