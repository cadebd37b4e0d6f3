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
 * field. It follows calls within the bean and within the beans that depend on it. Not thread-safe.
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
                        : mayBeCopied(bean, reader));
    }

    /** Returns the finding for a key of a properties bean that startup code has read. The bean's init methods run again, and do not count. */
    Optional<Finding> analyzeProperty(PropertiesBean bean, ConfigurationPropertyName key) {
        if (!bean.isAnnotatedClass() || !bean.prefix().isAncestorOf(key)) return Optional.empty();
        String property = key.getElement(bean.prefix().getNumberOfElements(), ConfigurationPropertyName.Form.UNIFORM);
        Optional<Finding> shared = analyzeSetter(bean.name(), bean.type(), "set" + property);
        if (shared.isPresent()) return shared;
        List<Executable> code = findStartupCodeOfDependents(bean.name());
        findStartupCode(bean.type()).stream()
                .filter(each -> each.isAnnotationPresent(Bean.class))
                .forEach(code::add);
        return new Search(index(bean.type()), property::equalsIgnoreCase)
                .findReader(code)
                .map(reader -> mayBeCopied(bean.name(), reader));
    }

    /** Returns the finding for a method that stores its value in a static field. Any class may have read such a field. */
    Optional<Finding> analyzeSetter(String bean, Class<?> type, String method) {
        String start = method + "(";
        return index(type).bodies().entrySet().stream()
                .filter(each -> each.getKey().regionMatches(true, 0, start, 0, start.length()))
                .flatMap(each -> each.getValue().staticWrites().stream())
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
                    .filter(each ->
                            reaches(index(each.getDeclaringClass()), MethodIndex.signatureOf(each), new HashSet<>()))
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

        private boolean reaches(MethodIndex caller, String signature, Set<MethodIndex.Reference> visited) {
            MethodIndex.Body body = caller.bodies().get(signature);
            if (body == null) return false;
            if (reads(body)) return true;
            for (MethodIndex.Reference call : body.calls()) {
                MethodIndex callee = owner.owns(call) ? owner : caller;
                if (callee.owns(call) && visited.add(call) && reaches(callee, call.name(), visited)) return true;
            }
            return false;
        }
    }
}
