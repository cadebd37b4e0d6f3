package dev.attune.spring.live;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A field or parameter whose {@code @Value} depends on keys.
 *
 * @param placeholders a text with a placeholder for each of these keys
 * @param settable whether a release can inject the value again
 */
record ValueInjectionPoint(Member member, int parameter, String placeholders, boolean settable) {
    private static final Pattern ENVIRONMENT_LOOKUP =
            Pattern.compile("environment(?:\\[|\\.get(?:Required)?Property\\()\\s*['\"]([^'\"]+)['\"]");

    /** Returns the injection points in the fields, methods and constructors of a class. */
    static List<ValueInjectionPoint> ofClass(Class<?> type) {
        if (SpringClasses.includes(type.getName()) || type.getName().startsWith("java.")) return List.of();
        List<ValueInjectionPoint> found = new ArrayList<>();
        ReflectionUtils.doWithFields(type, field -> {
            if (!Modifier.isStatic(field.getModifiers()))
                add(found, field, field, -1, !Modifier.isFinal(field.getModifiers()));
        });
        // Reflection returns methods in an order that differs between runs.
        Method[] methods = ReflectionUtils.getUniqueDeclaredMethods(ClassUtils.getUserClass(type));
        Arrays.sort(methods, Comparator.comparing(Method::getName));
        for (Method method : methods) {
            if (Modifier.isStatic(method.getModifiers()) || method.isBridge()) continue;
            boolean single = method.getParameterCount() == 1;
            if (single && add(found, method, method, 0, true)) continue;
            if (AnnotatedElementUtils.hasAnnotation(method, Autowired.class)) addParameters(found, method, single);
        }
        for (Constructor<?> constructor : ClassUtils.getUserClass(type).getDeclaredConstructors())
            addParameters(found, constructor, false);
        return List.copyOf(found);
    }

    /** Returns the injection points in the parameters of a {@code @Bean} method. */
    static List<ValueInjectionPoint> ofFactoryMethod(Method method) {
        List<ValueInjectionPoint> found = new ArrayList<>();
        addParameters(found, method, false);
        return found;
    }

    /** Returns the injection points of a bean, given those of its class, and its {@code @Bean} method if it has one. */
    static List<ValueInjectionPoint> ofBean(List<ValueInjectionPoint> ofClass, @Nullable Method factoryMethod) {
        if (factoryMethod == null) return ofClass;
        List<ValueInjectionPoint> points = new ArrayList<>(ofClass);
        // Spring does not inject the constructor that a factory method calls.
        points.removeIf(point -> point.member() instanceof Constructor<?>);
        points.addAll(ofFactoryMethod(factoryMethod));
        return points;
    }

    private static void addParameters(List<ValueInjectionPoint> found, Executable executable, boolean settable) {
        for (int i = 0; i < executable.getParameterCount(); i++)
            add(found, executable.getParameters()[i], executable, i, settable);
    }

    private static boolean add(
            List<ValueInjectionPoint> found, AnnotatedElement element, Member member, int parameter, boolean settable) {
        Value value = AnnotatedElementUtils.findMergedAnnotation(element, Value.class);
        if (value == null) return false;
        StringBuilder placeholders = new StringBuilder(value.value());
        Matcher lookup = ENVIRONMENT_LOOKUP.matcher(value.value());
        while (lookup.find()) placeholders.append(" ${").append(lookup.group(1)).append('}');
        return placeholders.indexOf("${") >= 0
                && found.add(new ValueInjectionPoint(member, parameter, placeholders.toString(), settable));
    }

    DependencyDescriptor descriptor() {
        return member instanceof Field field
                ? new DependencyDescriptor(field, true)
                : new DependencyDescriptor(MethodParameter.forExecutable((Executable) member, parameter), true);
    }

    String describe(String bean) {
        String name = member instanceof Constructor<?> ? "<init>" : member.getName();
        return "@Value of " + bean + "." + name + (member instanceof Field ? "" : "(…)");
    }

    void inject(Object bean, @Nullable Object value) {
        if (member instanceof Field field) {
            ReflectionUtils.makeAccessible(field);
            ReflectionUtils.setField(field, bean, value);
        } else {
            ReflectionUtils.makeAccessible((Method) member);
            ReflectionUtils.invokeMethod((Method) member, bean, value);
        }
    }
}
