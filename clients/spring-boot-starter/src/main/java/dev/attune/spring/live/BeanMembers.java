package dev.attune.spring.live;

import dev.attune.spring.bind.InitCallbacks;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * The members of a bean class that Spring uses at startup.
 *
 * @param setters the injected methods and the methods of {@code Aware} interfaces
 * @param callbacks the methods that run after all singletons exist
 * @param listens whether the class listens for events that the application publishes
 * @param calledBySpring whether Spring may call further methods at startup, as it does with a {@code WebMvcConfigurer}
 */
record BeanMembers(
        Optional<Constructor<?>> constructor,
        List<Field> fields,
        List<Method> setters,
        List<Method> initializers,
        Map<Method, Class<?>> callbacks,
        boolean listens,
        boolean calledBySpring) {
    /** The interfaces and events of the callbacks, in the order of a start. Both kinds of runners share one phase. */
    static final List<Class<?>> PHASES = List.of(
            SmartInitializingSingleton.class,
            SmartLifecycle.class,
            ContextRefreshedEvent.class,
            SchedulingConfigurer.class,
            ApplicationStartedEvent.class,
            ApplicationRunner.class,
            ApplicationReadyEvent.class);

    private static final Map<Class<?>, BeanMembers> CACHE = new ConcurrentReferenceHashMap<>();
    private static final Map<Class<?>, String> CALLBACKS = Map.of(
            SmartInitializingSingleton.class,
            "afterSingletonsInstantiated",
            SmartLifecycle.class,
            "start",
            SchedulingConfigurer.class,
            "configureTasks",
            ApplicationRunner.class,
            "run",
            CommandLineRunner.class,
            "run");
    private static final Pattern FRAMEWORK_TYPES =
            Pattern.compile("(org\\.springframework|jakarta|javax|io\\.micrometer)\\..*");
    // The methods of these interfaces are simulated, or run only after startup.
    private static final Pattern COVERED_TYPES = Pattern.compile(
            ".*(Aware|Capable|Ordered|Runner|(Initializing|Disposable)Bean|InitializingSingleton|SchedulingConfigurer"
                    + "|Lifecycle|\\.ApplicationListener|\\.BeanPostProcessor|Indicator|Contributor|Interceptor|Filter(Bean)?)");

    static BeanMembers of(Class<?> type) {
        return CACHE.computeIfAbsent(type, BeanMembers::inspect);
    }

    private static BeanMembers inspect(Class<?> type) {
        // LibraryModel checks the initialization, and the other callbacks do not depend on the pool's settings.
        if (type == ThreadPoolTaskExecutor.class)
            return new BeanMembers(
                    findConstructor(type),
                    List.of(),
                    List.of(),
                    new InitCallbacks(type).initializers(),
                    Map.of(),
                    false,
                    false);
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                type, fields::add, field -> !Modifier.isStatic(field.getModifiers()) && isInjected(field));
        Set<Class<?>> interfaces = ClassUtils.getAllInterfacesForClassAsSet(type);
        boolean calledBySpring = Stream.concat(
                        interfaces.stream(), Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass))
                .map(Class::getName)
                .anyMatch(name -> FRAMEWORK_TYPES.matcher(name).matches()
                        && !COVERED_TYPES.matcher(name).matches());
        boolean listens = false;
        List<Method> setters = new ArrayList<>();
        Map<Method, Class<?>> callbacks = new LinkedHashMap<>();
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            if (Modifier.isStatic(method.getModifiers())) continue;
            if (isInjected(method)
                    || (method.getName().startsWith("set")
                            && interfaces.stream()
                                    .anyMatch(each ->
                                            Aware.class.isAssignableFrom(each) && ClassUtils.hasMethod(each, method))))
                setters.add(method);
            calledBySpring |= isFilterInitializer(method);
            for (Class<?> trigger : findTriggers(type, method)) {
                if (PHASES.contains(trigger) && isUnconditional(method)) callbacks.put(method, trigger);
                else if (trigger == Object.class
                        || trigger.getName().matches("org\\.springframework\\.(boot|context)\\.(?!.*Closed).*"))
                    calledBySpring = true;
                else listens |= trigger != AttuneReleaseEvent.class;
            }
        }
        return new BeanMembers(
                findConstructor(type),
                fields,
                setters,
                new InitCallbacks(type).initializers(),
                callbacks,
                listens,
                calledBySpring);
    }

    private static boolean isFilterInitializer(Method method) {
        return method.getName().equals("init")
                && method.getParameterCount() == 1
                && method.getParameterTypes()[0].getSimpleName().equals("FilterConfig")
                && !FRAMEWORK_TYPES
                        .matcher(method.getDeclaringClass().getName())
                        .matches();
    }

    /** Returns the callback interface or the event types for which Spring calls a method. */
    private static List<Class<?>> findTriggers(Class<?> type, Method method) {
        for (Map.Entry<Class<?>, String> each : CALLBACKS.entrySet())
            if (each.getKey().isAssignableFrom(type)
                    && each.getValue().equals(method.getName())
                    && ClassUtils.hasMethod(each.getKey(), method))
                return List.of(each.getKey() == CommandLineRunner.class ? ApplicationRunner.class : each.getKey());
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        if (listener != null && listener.classes().length > 0) return List.of(listener.classes());
        boolean implemented = ApplicationListener.class.isAssignableFrom(type)
                && method.getName().equals("onApplicationEvent");
        return listener != null || implemented ? List.of(method.getParameterTypes()) : List.of();
    }

    private static boolean isUnconditional(Method method) {
        MergedAnnotation<EventListener> listener =
                MergedAnnotations.from(method).get(EventListener.class);
        return !listener.isPresent() || (listener.isDirectlyPresent() && listener.hasDefaultValue("condition"));
    }

    private static Optional<Constructor<?>> findConstructor(Class<?> type) {
        List<Constructor<?>> all = Arrays.stream(type.getDeclaredConstructors())
                .filter(each -> !each.isSynthetic())
                .toList();
        return Stream.concat(
                        all.stream().filter(BeanMembers::isInjected),
                        all.stream().filter(each -> all.size() == 1 || each.getParameterCount() == 0))
                .findFirst();
    }

    private static boolean isInjected(AnnotatedElement member) {
        return member.getAnnotations().length > 0
                && MergedAnnotations.from(member).stream()
                        .anyMatch(each -> each.getType().getSimpleName().matches("Autowired|Inject|Resource|Value"));
    }
}
