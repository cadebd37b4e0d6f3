package dev.attune.spring.live;

import dev.attune.spring.source.AttuneProperties;
import dev.attune.spring.source.AttuneRestartProperties;
import dev.attune.spring.source.AttuneSignalProperties;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/** Registers the fields and methods that a release accesses by reflection, for native images. */
final class ReflectionHintsProcessor implements BeanFactoryInitializationAotProcessor {
    /** Created by Spring. */
    ReflectionHintsProcessor() {}

    @Override
    public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory factory) {
        Set<Field> fields = new HashSet<>();
        Set<Method> methods = new HashSet<>();
        Set<Class<?>> seen = new HashSet<>();
        // The check for ignored settings reads their fields.
        for (Class<?> each :
                List.of(AttuneProperties.class, AttuneSignalProperties.class, AttuneRestartProperties.class))
            addMembers(each, fields, methods, seen);
        for (String name : factory.getBeanDefinitionNames()) {
            Class<?> type = factory.getType(name, false);
            if (type == null) continue;
            if (LiveBeans.isApplicationProperties(type)) addMembers(type, fields, methods, seen);
            for (ValueInjectionPoint point : ValueInjectionPoint.ofClass(type)) {
                if (point.member() instanceof Field field) fields.add(field);
                if (point.member() instanceof Method method) methods.add(method);
            }
        }
        return (context, code) -> {
            ReflectionHints hints = context.getRuntimeHints().reflection();
            fields.forEach(hints::registerField);
            methods.forEach(each -> hints.registerMethod(each, ExecutableMode.INVOKE));
        };
    }

    /** Adds the members of a properties class and of its nested classes. */
    private static void addMembers(Class<?> type, Set<Field> fields, Set<Method> methods, Set<Class<?>> seen) {
        String name = type.getName();
        if (type.isPrimitive() || type.isArray() || type.isEnum() || name.startsWith("java.") || !seen.add(type))
            return;
        if (SpringClasses.includes(name)) return;
        ReflectionUtils.doWithFields(type, field -> {
            fields.add(field);
            addMembers(field.getType(), fields, methods, seen);
        });
        ReflectionUtils.doWithMethods(type, methods::add, ReflectionUtils.USER_DECLARED_METHODS);
    }
}
