package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.bind.SimulatedBinder;
import dev.attune.spring.dryrun.CodeSimulation;
import dev.attune.spring.dryrun.SimulationTrace;
import dev.attune.spring.dryrun.SpecialValue;
import dev.attune.spring.source.PropertyView;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyProcessorSupport;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Simulates one start of the application in a {@link CodeSimulation}, with one part for each bean. It follows Spring's order: constructor or
 * factory method, injection, binding, init methods, and finally runners and listeners. It never calls a running bean. Not thread-safe.
 */
final class BeanSimulator {
    private static final Log LOG = LogFactory.getLog(BeanSimulator.class);
    private static final Method GET_ORDER = ClassUtils.getMethod(Ordered.class, "getOrder");
    private static final Method GET_PHASE = ClassUtils.getMethod(Phased.class, "getPhase");
    private static final Method IS_AUTO_STARTUP = ClassUtils.getMethod(SmartLifecycle.class, "isAutoStartup");

    private final CodeSimulation simulation;
    private final SimulationScope scope;
    private final BeanSetChange change;
    private final PropertyView view;
    private final SimulatedInjector injector;
    private final Map<String, BeanState> states = new LinkedHashMap<>();
    private final List<Object> postProcessors = new ArrayList<>();
    private BeanState current = new BeanState();

    /** What the simulation of one bean has produced and used. */
    static final class BeanState {
        final Set<String> dependencies = new LinkedHashSet<>();

        /** The keys from {@code @Value} and from lookups in the environment. */
        final Set<String> keys = new HashSet<>();

        boolean incomplete;
        private @Nullable Object instance;
        private boolean running;

        BeanMembers members() {
            return BeanMembers.of(instance == null ? Object.class : CodeSimulation.typeOf(instance));
        }
    }

    private record Callback(String bean, Object target, Method method, int phase, long order) {}

    /** The calling thread must see the snapshot of {@code view}. */
    BeanSimulator(
            CodeSimulation simulation,
            SimulationScope scope,
            InjectionIndex index,
            BeanSetChange change,
            PropertyView view) {
        this.simulation = simulation;
        this.scope = scope;
        this.change = change;
        this.view = view;
        this.injector = new SimulatedInjector(this, simulation, scope, index, change);
    }

    void start() {
        simulation.setModel(injector);
        for (String name : scope.listBeans()) {
            if (scope.isSimulated(name) || scope.isChangedPropertiesClass(name)) get(name);
            else runAs(name, () -> forgetOtherDependencies(name));
        }
        change.turnedOn().stream()
                .filter(source -> !SimulationScope.isFramework(source))
                .forEach(this::createTurnedOn);

        List<Callback> callbacks = new ArrayList<>();
        for (String name : List.copyOf(states.keySet()))
            stateOf(name)
                    .members()
                    .callbacks()
                    .forEach((method, phase) ->
                            runAs(name, () -> findCallback(name, method, phase).ifPresent(callbacks::add)));
        callbacks.sort(Comparator.comparingInt(Callback::phase).thenComparingLong(Callback::order));
        for (Callback each : callbacks)
            runAs(
                    each.bean(),
                    () -> simulation.invoke(
                            each.target(),
                            each.method(),
                            Collections.nCopies(each.method().getParameterCount(), SpecialValue.UNKNOWN)));
    }

    List<String> listBeans() {
        return List.copyOf(states.keySet());
    }

    BeanState stateOf(String bean) {
        return states.computeIfAbsent(bean, key -> new BeanState());
    }

    SimulationTrace traceOf(String bean) {
        return simulation.traceOf(bean);
    }

    List<String> listListeners() {
        return listBeans().stream()
                .filter(name -> stateOf(name).members().listens())
                .toList();
    }

    /** Resolves placeholders for the bean in creation. */
    String resolveText(String text) {
        return view.resolveForComparison(text, current.keys);
    }

    void recordDependency(String name) {
        current.dependencies.add(scope.findTarget(name));
    }

    /** Returns the bean of a definition, and creates it if necessary. */
    Object get(String name) {
        recordDependency(name);
        if (change.turnedOff().contains(name)) return SpecialValue.UNKNOWN;
        BeanState state = stateOf(name);
        BeanDefinition definition = scope.factory.getMergedBeanDefinition(name);
        if (!state.running && (state.instance == null || definition.isPrototype()))
            runAs(name, () -> create(name, definition));
        return Objects.requireNonNullElse(state.instance, SpecialValue.UNKNOWN);
    }

    /** Returns a bean as other beans see it, which is through its proxy if it has one. */
    Object getExposed(String name) {
        return expose(name, get(name));
    }

    private Object expose(String name, Object bean) {
        Class<?> type = CodeSimulation.typeOf(bean);
        List<Advisor> advisors =
                type == Object.class ? List.of() : ProxySimulator.findAdvisors(scope.factory, name, type);
        return advisors.isEmpty() ? bean : simulation.createProxy(bean, new ProxySimulator(simulation, bean, advisors));
    }

    private void runAs(String name, Runnable work) {
        BeanState outer = current;
        BeanState state = stateOf(name);
        current = state;
        state.running = true;
        try {
            simulation.runPart(name, () -> {
                work.run();
                return SpecialValue.NULL;
            });
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("Cannot simulate the bean " + name, e);
            state.incomplete = true;
        }
        if (state.incomplete || traceOf(name).failure().isPresent()) {
            state.instance = SpecialValue.UNKNOWN;
            simulation.runPart(name, () -> injector.forget(List.of(scope.factory.getDependenciesForBean(name))));
        }
        state.running = false;
        current = outer;
    }

    private void create(String name, BeanDefinition definition) {
        if (definition.getDependsOn() != null)
            Arrays.stream(definition.getDependsOn()).filter(scope::isSimulated).forEach(this::get);
        PropertiesBean bound = scope.properties.get(name);
        boolean valueObject = bound != null && bound.isValueObject();
        AnnotatedElement source = scope.findSource(name);
        if (source == null
                || (!valueObject && hasCustomCreation(definition))
                || (bound != null && bound.annotation().ignoreInvalidFields())) {
            current.incomplete = true;
            return;
        }

        SimulatedBinder binding = bound == null
                ? null
                : new SimulatedBinder(simulation, scope.binder, bound, view, this::describeVersion);
        String configuration = definition.getFactoryBeanName();
        Object bean = binding != null && valueObject
                ? binding.createValueObject()
                : instantiate(name, source, configuration == null ? SpecialValue.UNKNOWN : get(configuration));
        inject(name, bean, bound == null);
        if (binding != null && !valueObject) binding.bind(bean);
        if (binding != null) binding.checkAssertions(bean);
        forgetOtherDependencies(name);
        initialize(name, bean, definition.getInitMethodName());
    }

    private static boolean hasCustomCreation(BeanDefinition definition) {
        return definition.hasPropertyValues()
                || definition.hasConstructorArgumentValues()
                || (definition instanceof AbstractBeanDefinition own
                        && (own.getInstanceSupplier() != null || own.hasMethodOverrides()));
    }

    private String describeVersion(ConfigurationPropertyName key) {
        return key + (scope.diff.hasChanged(key) && view.equals(scope.diff.newValues()) ? " (changed)" : "");
    }

    /** Forgets the beans that a real bean received in a way that is not simulated, such as a call to a {@code @Bean} method. */
    private void forgetOtherDependencies(String name) {
        injector.forget(Arrays.stream(scope.factory.getDependenciesForBean(name))
                .filter(scope.factory::containsBeanDefinition)
                .map(scope::findTarget)
                .filter(each -> scope.isSimulated(each) && !current.dependencies.contains(each))
                .toList());
    }

    /** Creates the bean of a class or {@code @Bean} method that has no definition yet. */
    private Object createTurnedOn(AnnotatedElement source) {
        Class<?> type = source instanceof Method method ? method.getReturnType() : (Class<?>) source;
        if (Stream.of(source, type)
                .anyMatch(each -> AnnotatedElementUtils.hasAnnotation(each, ConfigurationProperties.class)))
            return SpecialValue.UNKNOWN;
        String name = source instanceof Method method
                ? method.getDeclaringClass().getSimpleName() + "#" + method.getName()
                : type.getSimpleName();
        if (stateOf(name).instance == null)
            runAs(name, () -> {
                Object bean = instantiate(
                        name,
                        source,
                        source instanceof Method method
                                ? createTurnedOn(method.getDeclaringClass())
                                : SpecialValue.UNKNOWN);
                inject(name, bean, true);
                initialize(name, bean, null);
            });
        recordDependency(name);
        return Objects.requireNonNull(stateOf(name).instance);
    }

    private Object instantiate(String name, AnnotatedElement source, Object configuration) {
        if (source instanceof Method method)
            return simulation.invoke(configuration, method, injector.resolveArguments(name, method));
        Constructor<?> constructor =
                BeanMembers.of((Class<?>) source).constructor().orElseThrow();
        return simulation.construct(constructor, injector.resolveArguments(name, constructor));
    }

    private void inject(String name, Object bean, boolean byOtherFrameworks) {
        current.instance = bean == SpecialValue.NULL ? injector.forget(List.of(name)) : bean;
        simulation.manage(bean, byOtherFrameworks);
        BeanMembers members = current.members();
        for (Field field : members.fields()) simulation.setField(bean, field, injector.resolve(name, field));
        for (Method method : members.setters())
            simulation.invoke(bean, method, injector.resolveArguments(name, method));
    }

    private void initialize(String name, Object bean, @Nullable String initMethod) {
        Class<?> type = CodeSimulation.typeOf(bean);
        Set<Method> methods = new LinkedHashSet<>(current.members().initializers());
        Optional.ofNullable(initMethod)
                .map(each -> ReflectionUtils.findMethod(type, each))
                .ifPresent(methods::add);
        postProcess("postProcessBeforeInitialization", name, bean);
        methods.forEach(each -> simulation.invoke(bean, each, List.of()));
        postProcess("postProcessAfterInitialization", name, bean);
        // ProxySimulator covers the effect of Spring's proxy creators.
        boolean createsProxies =
                ProxyProcessorSupport.class.isAssignableFrom(type) && SimulationScope.isFramework(type);
        if (BeanPostProcessor.class.isAssignableFrom(type) && !createsProxies) postProcessors.add(bean);
        if (current.members().calledBySpring() && scope.isSimulated(name))
            simulation.forget(bean, "the methods of " + ClassUtils.getShortName(type) + " that Spring calls");
    }

    @SuppressWarnings("ReferenceEquality")
    private void postProcess(String step, String name, Object bean) {
        for (Object processor : List.copyOf(postProcessors)) {
            Method method = ClassUtils.getMethod(CodeSimulation.typeOf(processor), step, Object.class, String.class);
            if (method.isDefault()) continue;
            Object result = simulation.invoke(processor, method, List.of(bean, name));
            if (result != bean && result != SpecialValue.UNKNOWN && result != SpecialValue.NULL)
                current.instance = result;
        }
    }

    /** A callback whose position or behavior is uncertain is not followed. */
    private Optional<Callback> findCallback(String name, Method method, Class<?> phase) {
        if (phase == SchedulingConfigurer.class && !scope.hasBean(ScheduledAnnotationBeanPostProcessor.class))
            return Optional.empty();
        Object bean = Objects.requireNonNull(current.instance);
        Long order = phase == SmartInitializingSingleton.class ? Long.valueOf(0) : findOrder(name, bean);
        if (method.isAnnotationPresent(EventListener.class))
            order = (long) Objects.requireNonNullElse(OrderUtils.getOrder(method), Ordered.LOWEST_PRECEDENCE);
        if (phase == SmartLifecycle.class)
            order = simulation.invoke(bean, IS_AUTO_STARTUP, List.of()).equals(1)
                    ? invokeForOrder(bean, GET_PHASE)
                    : null;
        if (order != null && !scope.isWrapped(name))
            return Optional.of(
                    new Callback(name, expose(name, bean), method, BeanMembers.PHASES.indexOf(phase), order));
        simulation.forget(bean, method.getDeclaringClass().getSimpleName() + "." + method.getName());
        return Optional.empty();
    }

    /** Returns the position of a bean in a sorted list, or null if it is unknown. */
    @Nullable Long findOrder(String name, Object bean) {
        Object running = scope.factory.getSingleton(name);
        if (running instanceof PriorityOrdered) return null;
        Integer declared = scope.findSource(name) instanceof Method method ? OrderUtils.getOrder(method) : null;
        if (declared != null) return declared.longValue();
        Class<?> type = running == null ? CodeSimulation.typeOf(bean) : AopUtils.getTargetClass(running);
        if (Ordered.class.isAssignableFrom(type)) return invokeForOrder(bean, GET_ORDER);
        return (long) OrderUtils.getOrder(type, Ordered.LOWEST_PRECEDENCE);
    }

    private @Nullable Long invokeForOrder(Object bean, Method getter) {
        return simulation.invoke(bean, getter, List.of()) instanceof Integer order ? Long.valueOf(order) : null;
    }
}
