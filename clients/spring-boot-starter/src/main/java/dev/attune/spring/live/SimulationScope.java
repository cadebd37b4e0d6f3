package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.bind.PropertiesChecker;
import dev.attune.spring.bind.ReleaseBinder;
import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import dev.attune.spring.source.PropertyDiff;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Decides which beans are simulated for one release, and which changed keys each bean reads. Not thread-safe. */
final class SimulationScope {
    static final String SCOPED_TARGET = "scopedTarget.";

    final ConfigurableApplicationContext context;
    final ConfigurableListableBeanFactory factory;
    final ReleaseBinder binder;
    final PropertyDiff diff;
    final Map<String, PropertiesBean> properties = new LinkedHashMap<>();

    /** The changed keys that each properties bean binds. */
    final Map<String, Set<ConfigurationPropertyName>> boundKeys = new TreeMap<>();

    /** The changed keys that each bean looked up while it was really created. */
    final Map<String, Set<ConfigurationPropertyName>> readKeys = new TreeMap<>();

    private final Map<ConfigurationPropertyName, Set<KeyReader>> readers;
    private final Set<String> affected = new LinkedHashSet<>();
    private final Map<String, Boolean> simulated = new HashMap<>();

    SimulationScope(
            ConfigurableApplicationContext context,
            ReleaseBinder binder,
            List<PropertiesBean> beans,
            KeyReadLog reads,
            PropertyDiff diff) {
        this.context = context;
        this.factory = context.getBeanFactory();
        this.binder = binder;
        this.diff = diff;
        for (PropertiesBean each : beans) {
            properties.put(each.name(), each);
            if (!diff.hasChanged(each.prefix())) continue;
            boundKeys.put(each.name(), new PropertiesChecker(binder, each, diff).findBoundKeys());
            affected.add(each.name());
            affected.addAll(List.of(factory.getDependentBeans(each.name())));
        }
        // Code that binds a map or a list has looked up only the parent of a new key.
        this.readers = reads.findReaders(diff.changedNames().stream()
                .flatMap(SimulationScope::listWithParents)
                .collect(Collectors.toSet()));
        for (ConfigurationPropertyName key : diff.changedNames())
            listWithParents(key).forEach(name -> readers.getOrDefault(name, Set.of()).stream()
                    .filter(each -> each.isBean() && (name.equals(key) || !properties.containsKey(each.bean())))
                    .forEach(each -> readKeys.computeIfAbsent(each.bean(), bean -> new HashSet<>())
                            .add(key)));
        affected.addAll(readKeys.keySet());
    }

    private static Stream<ConfigurationPropertyName> listWithParents(ConfigurationPropertyName key) {
        return Stream.iterate(key, each -> !each.isEmpty(), ConfigurationPropertyName::getParent);
    }

    boolean isReadBy(KeyReader reader, ConfigurationPropertyName key) {
        return readers.getOrDefault(key, Set.of()).contains(reader);
    }

    /** Returns whether a reader looked up a key, or a map or list that contains the key. */
    boolean isKeyOrParentReadBy(KeyReader reader, ConfigurationPropertyName key) {
        return listWithParents(key).anyMatch(each -> isReadBy(reader, each));
    }

    /** Returns whether code that can be simulated is known to get a changed value. */
    boolean isAffected() {
        return affected.stream().anyMatch(this::isSimulated)
                || diff.changedNames().stream()
                        .anyMatch(key -> isReadBy(KeyReader.RUNTIME, key) || isReadBy(KeyReader.STARTUP, key));
    }

    /** Returns the singletons in the order of their creation, and then the other beans that get a changed value. */
    List<String> listBeans() {
        return Stream.concat(Arrays.stream(factory.getSingletonNames()), affected.stream())
                .distinct()
                .filter(name -> factory.containsBeanDefinition(name)
                        && !name.endsWith(LiveBeans.HANDLE_SUFFIX)
                        && findTarget(name).equals(name))
                .toList();
    }

    /** Spring's own components are never simulated. Beans of other auto-configurations are simulated if they get a changed value. */
    boolean isSimulated(String bean) {
        return simulated.computeIfAbsent(bean, name -> {
            AnnotatedElement source = findSource(name);
            if (source == null || isFramework(source) || name.endsWith(LiveBeans.HANDLE_SUFFIX)) return false;
            String owner = ownerOf(source).getName();
            return !(owner.contains(".autoconfigure.") || owner.contains("AutoConfiguration"))
                    || affected.contains(name)
                    || affected.contains(factory.getBeanDefinition(name).getFactoryBeanName());
        });
    }

    boolean hasBean(Class<?> type) {
        return factory.getBeanNamesForType(type, false, false).length > 0;
    }

    boolean isChangedPropertiesClass(String bean) {
        PropertiesBean bound = properties.get(bean);
        return bound != null && boundKeys.containsKey(bean) && bound.isAnnotatedClass();
    }

    /** Returns the {@code @Bean} method or the class that declares a bean, if there is one. */
    @Nullable AnnotatedElement findSource(String bean) {
        if (!factory.containsBeanDefinition(bean)) return null;
        BeanDefinition definition = factory.getMergedBeanDefinition(bean);
        if (definition.getFactoryMethodName() != null) return PropertiesBean.factoryMethodOf(definition);
        return definition instanceof AbstractBeanDefinition own && own.hasBeanClass()
                ? ClassUtils.getUserClass(own.getBeanClass())
                : null;
    }

    /** Returns the bean behind an alias or a scoped proxy. */
    String findTarget(String bean) {
        if (factory.containsBeanDefinition(SCOPED_TARGET + bean)) return SCOPED_TARGET + bean;
        if (factory.containsBeanDefinition(bean)) return bean;
        return Arrays.stream(factory.getAliases(bean))
                .filter(factory::containsBeanDefinition)
                .findFirst()
                .orElse(bean);
    }

    /** Returns whether other beans get an object that may behave differently from the bean's code, such as a proxy with a fallback. */
    boolean isWrapped(String bean) {
        Object running = factory.getSingleton(bean);
        if (running == null || properties.containsKey(bean)) return false;
        if (running instanceof Advised proxy)
            return !Arrays.stream(proxy.getAdvisors()).allMatch(ProxySimulator::proceeds);
        return running instanceof FactoryBean<?>
                || Proxy.isProxyClass(running.getClass())
                || (running.getClass().getName().contains("CGLIB$$") && findSource(bean) instanceof Method)
                || (findSource(bean) instanceof Class<?> type && type != ClassUtils.getUserClass(running));
    }

    /** Returns whether a bean has a condition that {@link ConditionStep} does not evaluate. */
    boolean hasCustomCondition(String bean) {
        AnnotatedElement source = findSource(bean);
        return source != null
                && Stream.of(source, ownerOf(source))
                        .flatMap(each -> MergedAnnotations.from(each).stream(Conditional.class))
                        .flatMap(each -> Arrays.stream(each.getClassArray("value")))
                        .anyMatch(each -> !each.getName().startsWith("org.springframework.boot."));
    }

    static boolean isFramework(AnnotatedElement source) {
        return ownerOf(source).getName().startsWith("org.springframework.");
    }

    private static Class<?> ownerOf(AnnotatedElement source) {
        return source instanceof Method method ? method.getDeclaringClass() : (Class<?>) source;
    }
}
