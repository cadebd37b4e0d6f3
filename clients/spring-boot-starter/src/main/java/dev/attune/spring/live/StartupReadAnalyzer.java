package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds code that read a field of a bean while the application started. What that code built keeps the old value when a release sets the
 * field. It follows calls within the bean and within the beans that depend on it. Where the bean is passed on to other code, it
 * assumes a read. Not thread-safe.
 */
final class StartupReadAnalyzer {
    private static final Set<String> STARTUP_ANNOTATIONS = Set.of("PostConstruct", "Autowired", "Inject", "Resource");
    private static final Pattern STARTUP_INTERFACES = Pattern.compile(
            "org\\.springframework\\..*(Configurer|Customizer|Runner|Aware|Initializing\\w+|Lifecycle|FactoryBean)");

    private final ConfigurableListableBeanFactory factory;
    private final Map<Class<?>, MethodIndex> indexes = new HashMap<>();

    StartupReadAnalyzer(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
    }

    /** Returns the finding for a {@code @Value} field that startup code has read. */
    Optional<Finding> analyzeValue(String bean, Class<?> type, String field) {
        Search search = new Search(index(type), field::equals);
        List<Executable> own = findStartupCode(type);
        return search.findReader(own)
                .or(() -> search.findReader(findStartupCodeOfDependents(bean)))
                .map(reader -> search.isReadOnlyBy(own)
                        ? Finding.ofSingleRead(bean, bean + " in " + describe(reader))
                        : mayBeCopied(bean, reader))
                .or(() -> findEscape(bean, type));
    }

    /** Returns the finding for a key of a properties bean that startup code has read. Init methods that run again do not count. */
    Optional<Finding> analyzeProperty(PropertiesBean bean, ConfigurationPropertyName key) {
        if (!bean.prefix().isAncestorOf(key)) return Optional.empty();
        String property = key.getElement(bean.prefix().getNumberOfElements(), ConfigurationPropertyName.Form.UNIFORM);
        List<MethodIndex.Body> setters = findMethods(bean.type(), "set" + property);
        Optional<Finding> shared = findStaticWrite(bean.name(), setters);
        if (shared.isPresent()) return shared;
        List<Executable> code = findStartupCodeOfDependents(bean.name());
        findStartupCode(bean.type()).stream()
                .filter(each -> !bean.isAnnotatedClass() || !isInitMethod(each))
                .forEach(code::add);
        List<String> fields = listWrittenFields(setters);
        return new Search(index(bean.type()), field -> field.equalsIgnoreCase(property) || fields.contains(field))
                .findReader(code)
                .map(reader -> mayBeCopied(bean.name(), reader))
                .or(() -> findEscape(bean.name(), bean.type()));
    }

    private static boolean isInitMethod(Executable code) {
        return code.getName().equals("afterPropertiesSet")
                || Arrays.stream(code.getAnnotations())
                        .anyMatch(each -> each.annotationType().getSimpleName().equals("PostConstruct"));
    }

    /** Returns the finding for a {@code @Value} method, from the fields in which it stores its value. */
    Optional<Finding> analyzeSetter(String bean, Class<?> type, String method) {
        List<MethodIndex.Body> setters = findMethods(type, method);
        List<Executable> code = findStartupCodeOfDependents(bean);
        findStartupCode(type).stream()
                .filter(each -> !each.getName().equals(method))
                .forEach(code::add);
        return findStaticWrite(bean, setters)
                .or(() -> new Search(index(type), listWrittenFields(setters)::contains)
                        .findReader(code)
                        .map(reader -> mayBeCopied(bean, reader)))
                .or(() -> findEscape(bean, type));
    }

    private List<MethodIndex.Body> findMethods(Class<?> type, String name) {
        String start = name + "(";
        return index(type).bodies().entrySet().stream()
                .filter(each -> each.getKey().regionMatches(true, 0, start, 0, start.length()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static List<String> listWrittenFields(List<MethodIndex.Body> methods) {
        return methods.stream()
                .flatMap(each -> each.writes().stream())
                .map(MethodIndex.Reference::name)
                .toList();
    }

    /** Returns the finding for a bean that startup code stores in a static field, or passes to code that is not searched. */
    private Optional<Finding> findEscape(String bean, Class<?> type) {
        MethodIndex own = index(type);
        List<Executable> code = new ArrayList<>(findStartupCode(type));
        code.addAll(List.of(ClassUtils.getUserClass(type).getDeclaredConstructors()));
        code.addAll(findStartupCodeOfDependents(bean));
        Predicate<MethodIndex.Reference> searched = call -> own.owns(call)
                || code.stream()
                        .anyMatch(each -> index(each.getDeclaringClass()).owns(call)
                                && MethodIndex.signatureOf(each).equals(call.name()));
        for (Executable each : code) {
            MethodIndex caller = index(each.getDeclaringClass());
            // A dependent in a static field exposes the bean too.
            Predicate<MethodIndex.Handover> escapes = object -> object.toStaticField()
                    ? own.owns(object) || caller.owns(object)
                    : own.owns(object) && !caller.owns(object.receiver()) && !searched.test(object.receiver());
            if (reaches(own, each, body -> body.handovers().stream().anyMatch(escapes)))
                return Optional.of(new Finding(
                        bean,
                        Effect.UNKNOWN,
                        "the field has the value, but " + describe(each)
                                + " passes the bean to code that may have copied the old one"));
        }
        return Optional.empty();
    }

    /** Returns whether a method passes a test, or one that it calls in its own class or in the bean's. */
    private boolean reaches(MethodIndex bean, Executable start, Predicate<MethodIndex.Body> test) {
        return reaches(bean, index(start.getDeclaringClass()), MethodIndex.signatureOf(start), test, new HashSet<>());
    }

    private static boolean reaches(
            MethodIndex bean,
            MethodIndex caller,
            String signature,
            Predicate<MethodIndex.Body> test,
            Set<MethodIndex.Reference> visited) {
        MethodIndex.Body body = caller.bodies().get(signature);
        if (body == null) return false;
        if (test.test(body)) return true;
        for (MethodIndex.Reference call : body.calls()) {
            MethodIndex callee = bean.owns(call) ? bean : caller;
            if (callee.owns(call) && visited.add(call) && reaches(bean, callee, call.name(), test, visited))
                return true;
        }
        return false;
    }

    /** Any class may have read a static field. */
    private static Optional<Finding> findStaticWrite(String bean, List<MethodIndex.Body> setters) {
        return setters.stream()
                .flatMap(each -> each.staticWrites().stream())
                .findFirst()
                .map(field -> new Finding(
                        bean,
                        Effect.UNKNOWN,
                        "the static field " + field.name()
                                + " has the value, but other classes may have copied the old one"));
    }

    private static Finding mayBeCopied(String bean, Executable reader) {
        return new Finding(
                bean,
                Effect.UNKNOWN,
                "the field has the value, but " + describe(reader) + " may have copied the old one");
    }

    private static String describe(Executable code) {
        String type = code.getDeclaringClass().getSimpleName();
        return code instanceof Method ? type + "." + code.getName() + "()" : "the constructor of " + type;
    }

    private MethodIndex index(Class<?> type) {
        return indexes.computeIfAbsent(ClassUtils.getUserClass(type), MethodIndex::new);
    }

    private List<Executable> findStartupCodeOfDependents(String bean) {
        List<Executable> code = new ArrayList<>();
        for (String dependent : factory.getDependentBeans(bean)) {
            Object singleton = factory.getSingleton(dependent);
            if (singleton == null || !factory.containsBeanDefinition(dependent)) continue;
            Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(singleton));
            Method factoryMethod = PropertiesBean.factoryMethodOf(factory.getMergedBeanDefinition(dependent));
            if (factoryMethod != null) code.add(factoryMethod);
            // The framework's classes cannot refer to the application's fields.
            if (SpringClasses.includes(type.getName())) continue;
            code.addAll(List.of(type.getDeclaredConstructors()));
            code.addAll(findStartupCode(type));
        }
        return code;
    }

    private static List<Executable> findStartupCode(Class<?> type) {
        return List.of(ReflectionUtils.getUniqueDeclaredMethods(
                ClassUtils.getUserClass(type), StartupReadAnalyzer::runsAtStartup));
    }

    private static boolean runsAtStartup(Method method) {
        if (AnnotatedElementUtils.hasAnnotation(method, Bean.class))
            return !AnnotatedElementUtils.hasAnnotation(method, Scope.class);
        List<Class<?>> events = new ArrayList<>(List.of(method.getParameterTypes()));
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        if (listener != null) events.addAll(List.of(listener.classes()));
        return events.stream()
                        .anyMatch(event -> SpringApplicationEvent.class.isAssignableFrom(event)
                                || event == ContextRefreshedEvent.class)
                || Arrays.stream(method.getAnnotations())
                        .anyMatch(each -> STARTUP_ANNOTATIONS.contains(
                                each.annotationType().getSimpleName()))
                || ClassUtils.getAllInterfacesForClassAsSet(method.getDeclaringClass()).stream()
                        .anyMatch(each ->
                                STARTUP_INTERFACES.matcher(each.getName()).matches()
                                        && ClassUtils.hasMethod(each, method));
    }

    /** Searches for the reads of one field. */
    private final class Search {
        private final MethodIndex owner;
        private final Predicate<String> field;

        Search(MethodIndex owner, Predicate<String> field) {
            this.owner = owner;
            this.field = field;
        }

        Optional<Executable> findReader(List<Executable> code) {
            return code.stream()
                    .filter(each -> reaches(owner, each, this::reads))
                    .findFirst();
        }

        /** Returns whether these methods read the field, and no other method or lambda of its class does. */
        boolean isReadOnlyBy(List<Executable> code) {
            List<String> readers = owner.bodies().entrySet().stream()
                    .filter(each -> reads(each.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            return !readers.isEmpty()
                    && code.stream().map(MethodIndex::signatureOf).toList().containsAll(readers);
        }

        private boolean reads(MethodIndex.Body body) {
            return body.fields().stream().anyMatch(each -> owner.owns(each) && field.test(each.name()));
        }
    }
}
