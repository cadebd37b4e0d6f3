package dev.attune.spring.bind;

import dev.attune.spring.source.PropertyDiff;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/** A bean that has {@code @ConfigurationProperties} on its class or on its factory method. Thread-safe. */
public final class PropertiesBean {
    private final String name;
    private final Class<?> type;
    private final BeanDefinition definition;
    private final @Nullable Method factoryMethod;
    private final ConfigurationProperties annotation;
    private final @Nullable Object instance;
    private final Map<ConfigurationPropertyName, DefaultValue> defaults = new ConcurrentHashMap<>();
    private volatile @Nullable Boolean pure;

    /** The value that a property had before any key was bound to it. */
    record DefaultValue(@Nullable Object value) {}

    private PropertiesBean(
            String name,
            Class<?> type,
            BeanDefinition definition,
            ConfigurationProperties annotation,
            @Nullable Object instance) {
        this.name = name;
        this.type = ClassUtils.getUserClass(type);
        this.definition = definition;
        this.factoryMethod = factoryMethodOf(definition);
        this.annotation = annotation;
        this.instance = instance;
    }

    /**
     * Describes a bean, or returns null if it is not a properties bean.
     *
     * @param instance the object behind all proxies; null if it was not created yet
     */
    public static @Nullable PropertiesBean find(
            ConfigurableListableBeanFactory factory, String name, Class<?> type, @Nullable Object instance) {
        if (!factory.containsBeanDefinition(name) || factory.containsBeanDefinition("scopedTarget." + name))
            return null;
        BeanDefinition definition = factory.getMergedBeanDefinition(name);
        ConfigurationProperties annotation =
                findAnnotation(factoryMethodOf(definition), type, ConfigurationProperties.class);
        return annotation == null ? null : new PropertiesBean(name, type, definition, annotation, instance);
    }

    /** Returns the {@code @Bean} method of a merged definition, or null. */
    public static @Nullable Method factoryMethodOf(BeanDefinition definition) {
        return definition instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null;
    }

    private static <A extends Annotation> @Nullable A findAnnotation(
            @Nullable Method factoryMethod, Class<?> type, Class<A> annotationType) {
        A onMethod = factoryMethod == null
                ? null
                : AnnotatedElementUtils.findMergedAnnotation(factoryMethod, annotationType);
        return onMethod != null ? onMethod : AnnotatedElementUtils.findMergedAnnotation(type, annotationType);
    }

    public String name() {
        return name;
    }

    public Class<?> type() {
        return type;
    }

    /** Returns the object behind all proxies, or null if it was not created yet. */
    public @Nullable Object instance() {
        return instance;
    }

    public ConfigurationPropertyName prefix() {
        return PropertyDiff.nameOf(annotation.prefix());
    }

    public boolean isSingleton() {
        return definition.isSingleton();
    }

    /** Returns whether the constructor binds the bean, so that an instance cannot change. */
    public boolean isValueObject() {
        // The attribute's name and type depend on the version of Spring Boot.
        return type.isRecord()
                || Arrays.stream(definition.attributeNames())
                        .anyMatch(each ->
                                String.valueOf(definition.getAttribute(each)).equals("VALUE_OBJECT"));
    }

    /** Returns whether the class has the annotation. Otherwise a factory method binds a component of a library. */
    public boolean isAnnotatedClass() {
        return AnnotatedElementUtils.hasAnnotation(type, ConfigurationProperties.class);
    }

    /** Returns the class that has the annotation, on itself or on its factory method. */
    public Class<?> declaringClass() {
        return factoryMethod == null || isAnnotatedClass() ? type : factoryMethod.getDeclaringClass();
    }

    public ConfigurationProperties annotation() {
        return annotation;
    }

    boolean isValidated() {
        return findAnnotation(factoryMethod, type, Validated.class) != null;
    }

    /** Returns whether a new instance can be bound without side effects, with the same result as at startup. */
    public boolean canBindNewInstance() {
        Boolean known = pure;
        if (known == null) {
            known = factoryMethod == null && PurityAnalyzer.isPure(type);
            pure = known;
        }
        return known;
    }

    Map<ConfigurationPropertyName, DefaultValue> defaults() {
        return defaults;
    }
}
