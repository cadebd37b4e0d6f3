package dev.attune.spring.adapter.resilience4j;

import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import dev.attune.spring.adapter.support.LibraryCalls;
import io.github.resilience4j.core.Registry;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Applies the keys of one Resilience4j module to the instances and shared configurations of its registry. */
final class ManagedRegistry<E, C> {
    private static final String INSTANCES = "instances";
    // The library's alias of "instances".
    private static final String BACKENDS = "backends";
    private static final String CONFIGS = "configs";
    private static final String DEFAULT = "default";

    /** Properties that configure health checks and events instead of the instance, in uniform spelling. */
    private static final Set<String> STARTUP_PROPERTIES = Set.of(
            "registerhealthindicator",
            "allowhealthindicatortofail",
            "eventconsumerbuffersize",
            "subscribeforevents",
            "initialstate");

    private final ResilienceModule<E, C> module;
    private final ConfigurableListableBeanFactory factory;
    private final String registryBean;

    private final Class<?> propertiesType;
    private final String moduleName;
    private final String prefix;
    private final Set<String> entryProperties;
    // The properties that name a class, which the library instantiates.
    private final Set<String> classProperties;
    private final List<String> sections;
    // The shared configuration of each instance without an entry. An instance stops referring to it once it is changed.
    private final Map<String, String> sharedConfigNames = new HashMap<>();

    private ManagedRegistry(
            ResilienceModule<E, C> module,
            ConfigurableListableBeanFactory factory,
            String registryBean,
            Class<?> propertiesType) {
        this.module = module;
        this.factory = factory;
        this.registryBean = registryBean;

        this.propertiesType = propertiesType;
        this.moduleName = module.type().getSimpleName();
        this.prefix = "resilience4j." + moduleName.toLowerCase(Locale.ROOT);
        Class<?> entryType = ClassUtils.resolveClassName(
                propertiesType.getName() + "$InstanceProperties", propertiesType.getClassLoader());
        this.entryProperties = listProperties(entryType, method -> true);
        this.classProperties = listProperties(
                entryType, method -> List.of(method.getParameterTypes()).contains(Class.class));
        this.sections = ClassUtils.hasMethod(propertiesType, "getBackends")
                ? List.of(INSTANCES, BACKENDS, CONFIGS)
                : List.of(INSTANCES, CONFIGS);
    }

    private static Set<String> listProperties(Class<?> entryType, Predicate<Method> setters) {
        return Arrays.stream(entryType.getMethods())
                .filter(setters)
                .map(Method::getName)
                .filter(name -> name.startsWith("set"))
                .map(name -> name.substring(3).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** Returns nothing unless Resilience4j's auto-configuration has built the registry from the properties. */
    static <E, C> Optional<ManagedRegistry<E, C>> find(
            ResilienceModule<E, C> module, ConfigurableListableBeanFactory factory, Class<?> propertiesType) {
        String name = module.type().getSimpleName();
        String bean = StringUtils.uncapitalize(name) + "Registry";
        if (!factory.containsBeanDefinition(bean) || !factory.containsBean("composite" + name + "Customizer"))
            return Optional.empty();
        return isLibrary(
                        factory,
                        factory.getBeanDefinition(findTarget(factory, bean)).getFactoryBeanName())
                ? Optional.of(new ManagedRegistry<>(module, factory, bean, propertiesType))
                : Optional.empty();
    }

    /** With Spring Cloud, a registry can be refresh-scoped. A release then recreates it before the adapters run. */
    private static String findTarget(ConfigurableListableBeanFactory factory, String bean) {
        return factory.containsBeanDefinition("scopedTarget." + bean) ? "scopedTarget." + bean : bean;
    }

    @SuppressWarnings("unchecked")
    private Registry<E, C> registry() {
        return (Registry<E, C>) factory.getBean(findTarget(factory, registryBean));
    }

    private static boolean isLibrary(ConfigurableListableBeanFactory factory, @Nullable String bean) {
        Class<?> type = bean == null || !factory.containsBean(bean) ? null : factory.getType(bean, false);
        return type != null && type.getName().startsWith("io.github.resilience4j.");
    }

    boolean handles(ConfigurationPropertyName key) {
        int size = key.getNumberOfElements();
        return (size == 5 || (size == 6 && key.isNumericIndex(5)))
                && entryProperties.contains(propertyOf(key))
                && sections.stream()
                        .anyMatch(section -> ConfigurationPropertyName.of(prefix + "." + section)
                                .isAncestorOf(key));
    }

    private static String propertyOf(ConfigurationPropertyName key) {
        int last = key.getNumberOfElements() - 1;
        return key.getElement(key.isNumericIndex(last) ? last - 1 : last, ConfigurationPropertyName.Form.UNIFORM);
    }

    void validate(PropertyChange change) {
        if (!change.hasChanged(prefix) || (change.isDryRun() && changesClass(change))) return;
        ModuleProperties properties = bind(change);
        for (String section : List.of(CONFIGS, INSTANCES)) buildChanged(change, properties, section);
    }

    private boolean changesClass(PropertyChange change) {
        return change.changedKeys().stream().anyMatch(key -> handles(key) && classProperties.contains(propertyOf(key)));
    }

    private ModuleProperties bind(PropertyChange change) {
        return new ModuleProperties(
                moduleName,
                change.binder().bindOrCreate(prefix, propertiesType),
                factory.getBean("composite" + moduleName + "Customizer"));
    }

    /** Builds the configuration of each entry whose own keys or base configurations change. */
    @SuppressWarnings("unchecked")
    private Map<String, C> buildChanged(PropertyChange change, ModuleProperties properties, String section) {
        Map<String, C> configs = new HashMap<>();
        properties.listEntries(section).forEach((name, entry) -> {
            if (!hasChanged(change, section, name)
                    && properties.findBaseConfigs(entry).stream().noneMatch(base -> hasChanged(change, CONFIGS, base)))
                return;
            try {
                configs.put(name, (C) properties.createConfig(name, entry));
            } catch (RuntimeException e) {
                throw new IllegalArgumentException(prefix + "." + section + "." + name + ": " + e.getMessage());
            }
        });
        return configs;
    }

    private boolean hasChanged(PropertyChange change, String section, String name) {
        return change.hasChanged(prefix + "." + section + "." + name)
                || change.hasChanged(prefix + "." + section + "[" + name + "]")
                || (section.equals(INSTANCES) && hasChanged(change, BACKENDS, name));
    }

    void forecast(PropertyChange change) {
        if (isUsedByCircuitBreakerFactory())
            change.reportUnknown(
                    String.join(".", prefix, CONFIGS, DEFAULT), "Spring Cloud CircuitBreaker may use its own default");
        if (changesClass(change)) change.reportUnchecked(prefix, "a dry run instantiates no new class");
        for (ConfigurationPropertyName key : change.changedKeys())
            if (handles(key) && STARTUP_PROPERTIES.contains(propertyOf(key)))
                change.requireRestart(key.toString(), "Resilience4j reads this key at startup");
    }

    void apply(PropertyChange change, UndoLog undo) {
        List<ConfigurationPropertyName> keys =
                change.changedKeys().stream().filter(this::handles).toList();

        if (keys.stream().allMatch(key -> STARTUP_PROPERTIES.contains(propertyOf(key)))) return;
        ModuleProperties properties = bind(change);
        Map<String, E> instances = module.listInstances(registry());
        instances.forEach(this::rememberSharedConfig);
        Set<String> changedShared = updateSharedConfigs(change, properties, undo);
        Map<String, C> configs = buildChanged(change, properties, INSTANCES);
        instances.forEach((name, instance) -> {
            if (properties.listEntries(INSTANCES).containsKey(name)) return;
            if (hasChanged(change, INSTANCES, name))
                sharedConfigNames.put(name, sharedConfigs().containsKey(name) ? name : DEFAULT);
            String shared = sharedConfigNames.get(name);
            if (shared != null && (changedShared.contains(shared) || hasChanged(change, INSTANCES, name)))
                configs.put(name, registry().getConfiguration(shared).orElseGet(registry()::getDefaultConfig));
        });
        configs.forEach((name, config) -> update(name, config, change, undo));
        List<String> holders = findPossibleHolders();
        if (!findTarget(factory, registryBean).equals(registryBean) && !holders.isEmpty())
            change.requireRestart(prefix, "the registry was recreated, but " + holders + " may hold old instances");
    }

    @SuppressWarnings("ReferenceEquality")
    private void rememberSharedConfig(String name, E instance) {
        sharedConfigs().forEach((shared, config) -> {
            if (config == module.configOf(instance)) sharedConfigNames.put(name, shared);
        });
    }

    /** Returns the registry's own map. Its public methods refuse to replace the default configuration. */
    @SuppressWarnings("unchecked")
    private Map<String, C> sharedConfigs() {
        return (Map<String, C>) Objects.requireNonNull(LibraryCalls.readField(registry(), "configurations"));
    }

    /** Returns the names of the shared configurations that were changed or removed. */
    @SuppressWarnings("unchecked")
    private Set<String> updateSharedConfigs(PropertyChange change, ModuleProperties properties, UndoLog undo) {
        Map<String, C> shared = sharedConfigs();
        Map<String, C> previous = Map.copyOf(shared);
        undo.add(() -> {
            shared.putAll(previous);
            shared.keySet().retainAll(previous.keySet());
        });
        Map<String, C> changed = buildChanged(change, properties, CONFIGS);
        shared.putAll(changed);
        Set<String> names = new HashSet<>(changed.keySet());
        previous.forEach((name, config) -> {
            if (!hasChanged(change, CONFIGS, name) || !names.add(name)) return;
            if (name.equals(DEFAULT)) shared.put(name, (C) LibraryCalls.get(config, "ofDefaults"));
            else shared.remove(name);
        });
        return names;
    }

    @SuppressWarnings("ReferenceEquality")
    private void update(String name, C config, PropertyChange change, UndoLog undo) {
        E instance = registry().find(name).orElse(null);
        if (instance == null) {
            undo.add(() -> registry().remove(name));
            // Each registry has a factory method with the name of its module.
            LibraryCalls.call(registry(), StringUtils.uncapitalize(moduleName), name, config);
            return;
        }
        C previous = module.configOf(instance);
        E next = module.reconfigure(instance, config);
        if (next == instance) {
            undo.add(() -> module.reconfigure(instance, previous));
            return;
        }
        undo.add(() -> registry().replace(name, instance));
        registry().replace(name, next);
        List<String> holders = findPossibleHolders();
        if (holders.isEmpty()) return;
        for (String scope : List.of(
                INSTANCES + "." + name,
                INSTANCES + "[" + name + "]",
                BACKENDS + "." + name,
                BACKENDS + "[" + name + "]",
                CONFIGS))
            change.requireRestart(
                    prefix + "." + scope,
                    "the registry has a new " + name + ", but " + holders + " may hold the old one");
    }

    /** Annotations and Spring Cloud look an instance up for each call. The application's own code often keeps it. */
    private List<String> findPossibleHolders() {
        return Arrays.stream(factory.getDependentBeans(registryBean))
                .filter(bean -> !isLibrary(factory, bean) && !isSpringCloud(bean) && !isDefinedByLibrary(bean))
                .toList();
    }

    /** Spring Cloud's factory prefers the default from {@code configureDefault}. Without one, it caches the registry's default for each id. */
    private boolean isUsedByCircuitBreakerFactory() {
        return Arrays.stream(factory.getDependentBeans(registryBean))
                .map(factory::getSingleton)
                .anyMatch(bean ->
                        bean != null && ClassUtils.getUserClass(bean).getName().endsWith("CircuitBreakerFactory"));
    }

    private boolean isSpringCloud(String bean) {
        Object singleton = factory.getSingleton(bean);
        return singleton != null && singleton.getClass().getName().startsWith("org.springframework.cloud.");
    }

    private boolean isDefinedByLibrary(String bean) {
        return factory.containsBeanDefinition(bean)
                && isLibrary(factory, factory.getBeanDefinition(bean).getFactoryBeanName());
    }

    void addCurrentValues(Map<String, String> values) {
        module.listInstances(registry())
                .forEach((name, instance) -> module.describe(instance)
                        .forEach((property, value) ->
                                values.put(String.join(".", prefix, INSTANCES, name, property), value.toString())));
    }

    void collectMetrics(Consumer<Measurement> sink) {
        module.listInstances(registry())
                .forEach((name, instance) -> module.collectMetrics(
                        instance, new AdapterMetrics(sink, moduleName.toLowerCase(Locale.ROOT), Map.of("name", name))));
    }
}
