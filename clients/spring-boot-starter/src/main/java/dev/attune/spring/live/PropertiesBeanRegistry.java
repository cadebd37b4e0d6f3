package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.bind.PropertiesRebinder;
import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.PropertyView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Observes the creation of beans. It attributes key lookups to the bean in creation, and it finds every properties
 * bean before Spring Boot binds it. Thread-safe.
 */
final class PropertiesBeanRegistry implements InstantiationAwareBeanPostProcessor {
    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory factory;
    private final KeyReadLog reads;
    private final Map<String, PropertiesBean> created = new ConcurrentHashMap<>();
    private volatile @Nullable Map<String, PropertiesBean> declared;

    PropertiesBeanRegistry(ConfigurableApplicationContext context, KeyReadLog reads) {
        this.context = context;
        this.factory = context.getBeanFactory();
        this.reads = reads;
    }

    KeyReadLog reads() {
        return reads;
    }

    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        reads.beginBean(name, factory::isCurrentlyInCreation);
        return null;
    }

    /** Spring calls the method above only for the first instance of a scoped bean. */
    @Override
    public boolean postProcessAfterInstantiation(Object bean, String name) {
        reads.beginBean(name, factory::isCurrentlyInCreation);
        return true;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        PropertiesBean properties = PropertiesBean.find(factory, name, bean.getClass(), bean);
        // Spring Cloud's refresh initializes a bean again, and by then it no longer has its defaults.
        if (properties == null || !properties.isSingleton() || isKnown(name, bean)) return bean;
        if (!properties.isValueObject())
            PropertiesRebinder.recordDefaults(properties, PropertyView.current(context.getEnvironment()));
        created.put(name, properties);
        return bean;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isKnown(String name, Object bean) {
        PropertiesBean known = created.get(name);
        return known != null && (known.instance() == bean || AopUtils.isAopProxy(bean));
    }

    /** Returns a singleton properties bean that was created, or null. */
    @Nullable PropertiesBean findCreated(String name) {
        return created.get(name);
    }

    /** Returns all properties beans, including lazy and scoped ones, in the order of their definitions. */
    List<PropertiesBean> all() {
        Map<String, PropertiesBean> all = new LinkedHashMap<>(declared());
        all.putAll(created);
        return new ArrayList<>(all.values());
    }

    private Map<String, PropertiesBean> declared() {
        Map<String, PropertiesBean> known = declared;
        if (known != null) return known;
        known = new LinkedHashMap<>();
        for (String name : factory.getBeanDefinitionNames()) {
            Class<?> type = factory.getBeanDefinition(name).isAbstract() ? null : factory.getType(name, false);
            PropertiesBean bean = type == null ? null : PropertiesBean.find(factory, name, type, null);
            if (bean != null) known.put(name, bean);
        }
        declared = known;
        return known;
    }
}
