package dev.attune.spring.live;

import dev.attune.spring.bind.BindingRecorder;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.source.AttuneConnection;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Starts to observe properties beans, and defines a {@link Live} handle for each {@code @ConfigurationProperties}
 * class outside Spring. An application that imports nothing also gets the handles.
 */
public final class LiveBeans implements BeanFactoryPostProcessor, PriorityOrdered, ApplicationContextAware {
    static final String HANDLE_SUFFIX = ".live";

    private final @Nullable AttuneConnection connection;
    private final BindingRecorder bindings = new BindingRecorder();
    private final LiveSnapshots snapshots = new LiveSnapshots();
    private @Nullable ConfigurableApplicationContext context;
    private @Nullable PropertiesBeanRegistry registry;

    /** @param connection null if the application imports nothing */
    public LiveBeans(@Nullable AttuneConnection connection) {
        this.connection = connection;
    }

    @Override
    public void setApplicationContext(ApplicationContext applicationContext) {
        context = (ConfigurableApplicationContext) applicationContext;
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    /** Returns the advisor that records bound values. It must be registered as a bean. */
    public ConfigurationPropertiesBindHandlerAdvisor bindings() {
        return bindings;
    }

    PropertiesStep createStep(SpringMetadata metadata, Predicate<String> turnedOff) {
        return new PropertiesStep(
                Objects.requireNonNull(context),
                Objects.requireNonNull(registry),
                snapshots,
                bindings,
                Objects.requireNonNull(connection).properties().live(),
                metadata,
                turnedOff);
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
        if (connection != null) {
            registry = new PropertiesBeanRegistry(Objects.requireNonNull(context), connection.reads());
            // Added here, it runs before the post-processor that binds properties beans.
            factory.addBeanPostProcessor(registry);
        }
        // Code generated ahead of time contains the application's own beans. The handles are defined at each startup.
        if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) return;
        if (!(factory instanceof BeanDefinitionRegistry definitions)) return;
        for (String name : factory.getBeanDefinitionNames()) {
            BeanDefinition definition = factory.getBeanDefinition(name);
            Class<?> type = definition.isAbstract() ? null : factory.getType(name, false);
            if (type == null || name.startsWith("scopedTarget.") || !isApplicationProperties(type)) continue;
            RootBeanDefinition handle = new RootBeanDefinition();
            handle.setTargetType(ResolvableType.forClassWithGenerics(Live.class, ClassUtils.getUserClass(type)));
            handle.setInstanceSupplier(() -> createHandle(factory, name));
            handle.setPrimary(definition.isPrimary());
            handle.setLazyInit(true);
            definitions.registerBeanDefinition(name + HANDLE_SUFFIX, handle);
        }
    }

    static boolean isApplicationProperties(Class<?> type) {
        return !SpringClasses.includes(type.getName())
                && MergedAnnotations.from(type, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                        .isPresent(ConfigurationProperties.class);
    }

    private Live<Object> createHandle(ConfigurableListableBeanFactory factory, String name) {
        Object bean = factory.getBean(name);
        PropertiesBean properties = registry == null ? null : registry.findCreated(name);
        return properties == null ? () -> bean : snapshots.createHandle(properties);
    }
}
