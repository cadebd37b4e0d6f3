package dev.attune.spring.cloud;

import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.live.ReleaseAttempt;
import dev.attune.spring.live.SpringClasses;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the application's own beans that may use a changed value although they were not seen to read its key. */
record IndirectReads(ConfigurableListableBeanFactory factory, ReleaseAttempt attempt) {
    /** Returns whether a bean can have reached a changed value through other beans, the context or the environment. */
    boolean mayHaveRead(String bean) {
        if (!isOwn(bean)) return false;
        return reachesModifiedBean(bean, new HashSet<>())
                || (attempt.hasModifiedBeans() && receives(bean, BeanFactory.class))
                || (receives(bean, PropertyResolver.class) && attempt.hasRuntimeReader());
    }

    /** Returns the changed keys in the maps and lists that a bean has bound from the environment itself. */
    Set<ConfigurationPropertyName> findBoundKeys(String bean) {
        return isOwn(bean) && receives(bean, PropertyResolver.class) ? attempt.findKeysBelowReadsOf(bean) : Set.of();
    }

    private boolean reachesModifiedBean(String bean, Set<String> visited) {
        return visited.add(bean)
                && isOwn(bean)
                && Arrays.stream(factory.getDependenciesForBean(bean))
                        .anyMatch(each -> attempt.isModified(each) || reachesModifiedBean(each, visited));
    }

    private boolean receives(String bean, Class<?> wanted) {
        List<Class<?>> types = fieldTypes(bean);
        Method method = factoryMethodOf(bean);
        if (method != null) types.addAll(List.of(method.getParameterTypes()));
        else
            for (Constructor<?> each : typeOf(bean).getDeclaredConstructors())
                types.addAll(List.of(each.getParameterTypes()));
        return types.stream().anyMatch(wanted::isAssignableFrom);
    }

    private List<Class<?>> fieldTypes(String bean) {
        List<Class<?>> types = new ArrayList<>();
        ReflectionUtils.doWithFields(typeOf(bean), field -> types.add(field.getType()));
        return types;
    }

    private boolean isOwn(String bean) {
        if (!factory.containsBeanDefinition(bean)) return false;
        Method method = factoryMethodOf(bean);
        return !SpringClasses.includes((method == null ? typeOf(bean) : method.getDeclaringClass()).getName());
    }

    private @Nullable Method factoryMethodOf(String bean) {
        return PropertiesBean.factoryMethodOf(factory.getMergedBeanDefinition(bean));
    }

    private Class<?> typeOf(String bean) {
        return ClassUtils.getUserClass(Objects.requireNonNullElse(factory.getType(bean, false), Object.class));
    }
}
