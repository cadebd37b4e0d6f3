package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.dryrun.CallModel;
import dev.attune.spring.dryrun.CodeSimulation;
import dev.attune.spring.dryrun.SpecialValue;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;

/** Supplies values and other beans to the beans of a {@link BeanSimulator}, by injection and by lookup. Not thread-safe. */
final class SimulatedInjector implements CallModel {
    private static final Method STREAM = ClassUtils.getMethod(Collection.class, "stream");
    private static final Pattern STRING_LITERAL = Pattern.compile("'[^']*'|\"[^\"]*\"");
    // In an expression, a name that is not a member, a map key or a literal can be a bean or a type.
    private static final Pattern ROOT_NAME = Pattern.compile("(?<![.\\w])(?!(?:null|true|false)\\b)[A-Za-z_]\\w*+");
    private static final Pattern MAP_KEY = Pattern.compile("(?<=[{,])\\s*\\w+\\s*:");

    private final BeanSimulator beans;
    private final CodeSimulation simulation;
    private final SimulationScope scope;
    private final InjectionIndex index;
    private final BeanSetChange change;
    private final LibraryModel libraries;
    private boolean registersBeans;

    SimulatedInjector(
            BeanSimulator beans,
            CodeSimulation simulation,
            SimulationScope scope,
            InjectionIndex index,
            BeanSetChange change) {
        this.beans = beans;
        this.simulation = simulation;
        this.scope = scope;
        this.index = index;
        this.change = change;
        this.libraries = new LibraryModel(simulation, scope);
    }

    List<Object> resolveArguments(String bean, Executable code) {
        List<Object> arguments = new ArrayList<>();
        for (Parameter each : code.getParameters()) arguments.add(resolve(bean, each));
        return arguments;
    }

    Object resolve(String bean, AnnotatedElement element) {
        InjectionIndex.Point point = index.find(bean, element);
        Class<?> type = point.descriptor().getDependencyType();
        if (point.text() != null) return resolveValue(point, beans.resolveText(point.text()), type);
        if (Environment.class.isAssignableFrom(type)) return simulation.copy(scope.context.getEnvironment(), type);
        point.candidates().forEach(beans::recordDependency);
        return switch (point.shape()) {
            case SINGLE -> resolveOne(point);
            case OPTIONAL -> simulation.adopt(Optional.of(resolveOne(point)));
            case COLLECTION -> point.candidates().isEmpty() ? SpecialValue.UNKNOWN : collect(point.candidates(), type);
            case LAZY -> hide(point.candidates(), CallModel.NONE);
            case PROVIDER ->
                hide(
                        point.candidates(),
                        (owner, method, arguments) -> arguments.size() == 1 ? provide(point, method) : null);
        };
    }

    private Object resolveValue(InjectionIndex.Point point, String text, Class<?> type) {
        if (text.contains("#{")) {
            String code = MAP_KEY.matcher(STRING_LITERAL
                            .matcher(text.substring(text.indexOf("#{")))
                            .replaceAll(""))
                    .replaceAll("");
            List<String> names =
                    ROOT_NAME.matcher(code).results().map(each -> each.group()).toList();
            if (!names.isEmpty() || code.contains("@")) {
                simulation.forget(text);
                return forget(Stream.concat(names.stream(), Arrays.stream(text.split("'", -1)))
                        .filter(scope.factory::containsBeanDefinition)
                        .toList());
            }
        }
        // The conversion to a stream would open a resource.
        Object value = AutoCloseable.class.isAssignableFrom(type)
                ? SpecialValue.UNKNOWN
                : simulation.copy(index.convert(point, text), type);
        return value == SpecialValue.UNKNOWN ? simulation.createStandIn(text) : value;
    }

    private @Nullable Object provide(InjectionIndex.Point point, String method) {
        return switch (method) {
            case "get", "getObject", "getIfAvailable" -> resolveOne(point);
            case "stream" -> simulation.invoke(collect(point.candidates(), Collection.class), STREAM, List.of());
            case "orderedStream" -> simulation.invoke(collect(point.candidates(), List.class), STREAM, List.of());
            default -> null;
        };
    }

    private Object resolveOne(InjectionIndex.Point point) {
        return point.chosen() == null ? forget(point.candidates()) : supply(point.chosen());
    }

    private Object supply(String requested) {
        String name = scope.findTarget(requested);
        PropertiesBean bound = scope.properties.get(name);
        if (bound != null && bound.isAnnotatedClass()) return beans.getExposed(name);
        if (change.uncertain().contains(name) || change.turnedOff().contains(name)) return forget(List.of(name));
        // A bean that a condition adds may replace or modify any other bean.
        if (scope.isSimulated(name) && !scope.isWrapped(name) && !change.mayAdd()) return beans.getExposed(name);
        Object running = scope.factory.getSingleton(name);
        // Real code would compare a stand-in incorrectly with a string or a number.
        if (running == null || running instanceof FactoryBean<?> || BeanUtils.isSimpleValueType(running.getClass()))
            return forget(List.of(name));
        if (scope.isSimulated(name)) beans.get(name);
        return hide(List.of(name), CallModel.NONE);
    }

    /** Returns a stand-in whose use makes these beans escape. */
    private Object hide(List<String> names, CallModel methods) {
        return simulation.createStandIn(
                names.toString(),
                () -> names.stream()
                        .map(scope::findTarget)
                        .filter(scope::isSimulated)
                        .map(beans::get)
                        .toList(),
                methods);
    }

    /** Passes beans to code that is not followed, and returns the unknown value. */
    Object forget(List<String> names) {
        if (!names.isEmpty()) simulation.forget(hide(names, CallModel.NONE));
        return SpecialValue.UNKNOWN;
    }

    private Object collect(List<String> candidates, Class<?> type) {
        if (change.mayAdd()) return hide(candidates, CallModel.NONE);
        Map<String, Object> found = new LinkedHashMap<>();
        for (String name : candidates) if (!change.turnedOff().contains(name)) found.put(name, supply(name));
        if (found.isEmpty()) return forget(candidates);
        if (type == Map.class) return simulation.adopt(found);
        if (type == Set.class) return simulation.adopt(new BeanSet(found.values()));

        Map<Long, List<Object>> byOrder = new TreeMap<>();
        for (Map.Entry<String, Object> each : found.entrySet()) {
            Long order = type == List.class ? beans.findOrder(each.getKey(), each.getValue()) : Long.valueOf(0);
            if (order == null) return forget(candidates);
            byOrder.computeIfAbsent(order, key -> new ArrayList<>()).add(each.getValue());
        }
        return simulation.adopt(
                new ArrayList<>(byOrder.values().stream().flatMap(List::stream).toList()));
    }

    @Override
    public @Nullable Object call(Class<?> owner, String method, List<Object> arguments) {
        Object modeled = libraries.call(owner, method, arguments);
        if (modeled != null) return modeled;
        if (ApplicationContext.class.isAssignableFrom(owner) && method.equals("getEnvironment"))
            return scope.context.getEnvironment();
        if (arguments.size() < 2) return null;
        registersBeans |= method.startsWith("register") && SimulationScope.isFramework(owner);
        if (arguments.get(0) instanceof PropertyResolver
                && arguments.get(1) instanceof String key
                && PropertyResolver.class.isAssignableFrom(owner))
            beans.resolveText(method.startsWith("resolve") ? key : "${" + key + "}");
        if (ApplicationEventPublisher.class.isAssignableFrom(owner) && method.equals("publishEvent"))
            forget(beans.listListeners());
        return BeanFactory.class.isAssignableFrom(owner) && owner.isInterface() && method.startsWith("getBean")
                ? lookUp(method, arguments)
                : null;
    }

    @Override
    public void skip(Set<String> methods, Set<Object> literals) {
        if (methods.contains("publishEvent")) forget(beans.listListeners());
        if (methods.stream().noneMatch(each -> each.startsWith("getBean"))) return;
        for (Object each : literals)
            forget(each instanceof Class<?> type ? index.findNames(type) : List.of(each.toString()));
    }

    private @Nullable Object lookUp(String method, List<Object> arguments) {
        Object wanted = arguments.get(1);
        Object last = arguments.get(arguments.size() - 1);
        List<String> names = wanted instanceof String name
                ? List.of(name)
                : last instanceof Class<?> type ? index.findNames(type) : List.of();
        if (method.equals("getBeansOfType") && arguments.size() == 2 && !names.isEmpty())
            return collect(names, Map.class);
        if (method.equals("getBean") && names.size() == 1 && (arguments.size() == 2 || last instanceof Class<?>)) {
            String name = names.get(0);
            if (!scope.factory.containsBean(name) && !change.mayAdd() && !registersBeans)
                throw CodeSimulation.createException(NoSuchBeanDefinitionException.class, "no bean named " + name);
            if (scope.factory.containsBean(name)
                    && (!(last instanceof Class<?> type)
                            || index.findNames(type).contains(name))) return supply(name);
        }
        forget(names);
        return null;
    }

    /** A set that does not hash its elements, because a simulated object has no hash code. */
    private static final class BeanSet extends AbstractSet<Object> {
        private final Collection<Object> elements;

        BeanSet(Collection<Object> elements) {
            this.elements = new ArrayList<>(elements);
        }

        @Override
        public boolean add(Object element) {
            return !contains(element) && elements.add(element);
        }

        @Override
        public Iterator<Object> iterator() {
            return elements.iterator();
        }

        @Override
        public int size() {
            return elements.size();
        }
    }
}
