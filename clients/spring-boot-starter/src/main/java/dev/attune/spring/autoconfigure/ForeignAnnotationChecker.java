package dev.attune.spring.autoconfigure;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Fails a bean whose field stays empty, because it has an annotation of Nacos or Apollo that nothing processes. */
final class ForeignAnnotationChecker implements BeanPostProcessor {
    private static final String NACOS = "com.alibaba.nacos.api.";
    private static final String NACOS_SPRING = "com.alibaba.nacos.spring.";
    private static final String NACOS_CLOUD = "com.alibaba.cloud.nacos.annotation.";
    private static final String APOLLO = "com.ctrip.framework.apollo.spring.annotation.";
    private static final String CONFIG = "an injected dev.attune.client.config.Config";

    private static final Map<String, Foreign> KNOWN = Map.of(
            NACOS + "config.annotation.NacosValue", new Foreign(NACOS_SPRING, "@Value"),
            NACOS + "config.annotation.NacosConfigurationProperties",
                    new Foreign(NACOS_SPRING, "@ConfigurationProperties"),
            NACOS + "annotation.NacosInjected", new Foreign(NACOS_SPRING, CONFIG),
            NACOS_CLOUD + "NacosConfig", new Foreign(NACOS_CLOUD, "@Value or @ConfigurationProperties"),
            APOLLO + "ApolloConfig", new Foreign(APOLLO, CONFIG),
            APOLLO + "ApolloJsonValue", new Foreign(APOLLO, "@ConfigurationProperties"));

    // The replacement of each annotation that is on the class path and has no processor.
    private final Map<Class<? extends Annotation>, String> ignored = new HashMap<>();

    /** @param processors the package of the annotation's bean post-processors */
    private record Foreign(String processors, String replacement) {}

    ForeignAnnotationChecker(ListableBeanFactory factory, @Nullable ClassLoader loader) {
        KNOWN.forEach((name, foreign) -> {
            if (ClassUtils.isPresent(name, loader) && !hasProcessor(factory, foreign.processors()))
                ignored.put(
                        ClassUtils.resolveClassName(name, loader).asSubclass(Annotation.class), foreign.replacement());
        });
    }

    private static boolean hasProcessor(ListableBeanFactory factory, String prefix) {
        for (String name : factory.getBeanNamesForType(BeanPostProcessor.class, true, false)) {
            Class<?> type = factory.getType(name, false);
            if (type != null && type.getName().startsWith(prefix)) return true;
        }
        return false;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (ignored.isEmpty()) return bean;
        Class<?> type = ClassUtils.getUserClass(bean);
        if (AnnotatedElementUtils.hasAnnotation(type, ConfigurationProperties.class)) return bean;
        ReflectionUtils.doWithFields(type, field -> {
            // Spring sets such a field, even if to zero.
            if (field.isAnnotationPresent(Value.class) || field.isAnnotationPresent(Autowired.class)) return;
            check(field, field, bean);
            check(type, field, bean);
        });
        return bean;
    }

    private void check(AnnotatedElement annotated, Field field, Object bean) {
        ignored.forEach((annotation, replacement) -> {
            if (annotated.isAnnotationPresent(annotation) && isEmpty(field, bean))
                throw new IllegalStateException(
                        "The field " + field.getDeclaringClass().getName() + "." + field.getName()
                                + " would stay empty, because nothing processes @" + annotation.getSimpleName()
                                + ". Replace that annotation with " + replacement + ".");
        });
    }

    private static boolean isEmpty(Field field, Object bean) {
        Object unset = Array.get(Array.newInstance(field.getType(), 1), 0);
        return field.trySetAccessible() && Objects.equals(ReflectionUtils.getField(field, bean), unset);
    }
}
