package dev.attune.spring.adapter.support;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.MethodInvoker;
import org.springframework.util.ReflectionUtils;

/** Uses classes whose package or signatures differ between the supported versions of a library. */
public final class LibraryCalls {
    private LibraryCalls() {}

    /** Calls the method that accepts the arguments, which can be private. Returns null if the method does, or if it is void. */
    public static @Nullable Object call(Object target, String method, @Nullable Object... arguments) {
        MethodInvoker invoker = new MethodInvoker();
        invoker.setTargetObject(target);
        invoker.setTargetMethod(method);
        invoker.setArguments(arguments);
        try {
            invoker.prepare();
            return invoker.invoke();
        } catch (ReflectiveOperationException e) {
            ReflectionUtils.handleReflectionException(e);
            throw new IllegalStateException(e);
        }
    }

    /** Calls a method that returns a value. */
    public static Object get(Object target, String method, @Nullable Object... arguments) {
        return Objects.requireNonNull(call(target, method, arguments), method);
    }

    /** Returns the value of a field, which can be private. */
    public static @Nullable Object readField(Object target, String field) {
        return new DirectFieldAccessor(target).getPropertyValue(field);
    }

    /** Returns the name of the only bean of a class, or nothing. Also returns nothing if the class is absent. */
    public static Optional<String> findBeanName(ApplicationContext context, String className) {
        if (!ClassUtils.isPresent(className, context.getClassLoader())) return Optional.empty();
        String[] names = context.getBeanNamesForType(
                ClassUtils.resolveClassName(className, context.getClassLoader()), false, false);
        return names.length == 1 ? Optional.of(names[0]) : Optional.empty();
    }

    /** Returns the {@code @ConfigurationProperties} prefix of a bean, or nothing. As in Spring Boot, its {@code @Bean} method comes before its class. */
    public static Optional<String> findPrefix(ConfigurableListableBeanFactory factory, String bean) {
        Method method = factory.containsBeanDefinition(bean)
                        && factory.getMergedBeanDefinition(bean) instanceof RootBeanDefinition root
                ? root.getResolvedFactoryMethod()
                : null;
        return Optional.ofNullable(method)
                .map(each -> AnnotatedElementUtils.findMergedAnnotation(each, ConfigurationProperties.class))
                .or(() -> Optional.ofNullable(factory.findAnnotationOnBean(bean, ConfigurationProperties.class)))
                .map(ConfigurationProperties::prefix);
    }

    /** Returns a bean if Spring Boot's auto-configuration defines it. Other beans need not use the standard keys. */
    public static <T> Optional<T> findAutoConfigured(
            ConfigurableListableBeanFactory factory, String bean, Class<T> type) {
        if (!isAutoConfigured(factory, bean)) return Optional.empty();
        return Optional.of(factory.getBean(bean)).filter(type::isInstance).map(type::cast);
    }

    /** Returns whether Spring Boot's auto-configuration defines a bean. */
    public static boolean isAutoConfigured(ConfigurableListableBeanFactory factory, String bean) {
        if (!factory.containsBeanDefinition(bean)) return false;
        String configuration = factory.getBeanDefinition(bean).getFactoryBeanName();
        return configuration != null && configuration.startsWith("org.springframework.boot.");
    }

    /** Returns the result of a getter of the embedded web server, or nothing if there is no such server or getter. */
    public static Optional<Object> readWebServer(ApplicationContext context, String getter) {
        return callIfPresent(context, "getWebServer").flatMap(server -> callIfPresent(server, getter));
    }

    private static Optional<Object> callIfPresent(Object target, String getter) {
        Method method = ReflectionUtils.findMethod(target.getClass(), getter);
        return method == null ? Optional.empty() : Optional.ofNullable(ReflectionUtils.invokeMethod(method, target));
    }
}
