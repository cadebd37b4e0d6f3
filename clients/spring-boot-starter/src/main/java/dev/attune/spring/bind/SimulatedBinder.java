package dev.attune.spring.bind;

import dev.attune.spring.dryrun.CodeSimulation;
import dev.attune.spring.dryrun.SpecialValue;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Binds a properties bean in a {@link CodeSimulation}. Spring Boot converts the values; constructors and setters are interpreted. */
public final class SimulatedBinder {
    private static final Method PUT_ALL = ClassUtils.getMethod(Map.class, "putAll", Map.class);
    private static final Method CLEAR = ClassUtils.getMethod(Collection.class, "clear");
    private static final Method ADD_ALL = ClassUtils.getMethod(Collection.class, "addAll", Collection.class);

    private final CodeSimulation simulation;
    private final Function<ConfigurationPropertyName, String> versions;
    private final ReleaseBinder binder;
    private final PropertiesBean bean;
    private final PropertyView view;

    /**
     * The calling thread must see the snapshot of {@code view}.
     *
     * @param versions returns a text that differs between two simulations if a value at or below a key differs
     */
    public SimulatedBinder(
            CodeSimulation simulation,
            ReleaseBinder binder,
            PropertiesBean bean,
            PropertyView view,
            Function<ConfigurationPropertyName, String> versions) {
        this.versions = versions;
        this.simulation = simulation;
        this.binder = binder;
        this.bean = bean;
        this.view = view;
    }

    /** Creates a bean that its constructor binds. */
    public Object createValueObject() {
        return create(bean.prefix(), ResolvableType.forClass(bean.type()));
    }

    /** Calls the setters of a bean. */
    public void bind(Object target) {
        bind(bean.prefix(), target);
    }

    /** Evaluates the {@code @AssertTrue} methods of a bound bean, which usually compare several of its fields. */
    public void checkAssertions(Object target) {
        if (!bean.isValidated()) return;
        for (Method method : bean.type().getDeclaredMethods()) {
            boolean asserted = method.getName().matches("(is|get|has).+")
                    && method.getParameterCount() == 0
                    && MergedAnnotations.from(method).stream()
                            .anyMatch(each -> each.getType().getSimpleName().equals("AssertTrue")
                                    && each.hasDefaultValue("groups"));
            if (asserted && simulation.invoke(target, method, List.of()) instanceof Integer result && result == 0)
                throw CodeSimulation.createException(
                        IllegalStateException.class, "@AssertTrue " + method.getName() + "() is false");
        }
    }

    private Object createStandIn(ConfigurationPropertyName key) {
        return simulation.createStandIn(versions.apply(key));
    }

    private Object create(ConfigurationPropertyName prefix, ResolvableType type) {
        Constructor<?> constructor = BindableProperty.findBindConstructor(Bindable.of(type), true);
        if (constructor == null) {
            Object created = simulation.construct(BeanUtils.getResolvableConstructor(type.toClass()), List.of());
            bind(prefix, created);
            return created;
        }
        List<BindableProperty> parameters = BindableProperty.ofConstructor(constructor, type);
        if (parameters.size() != constructor.getParameterCount()) return createStandIn(prefix);
        return simulation.construct(
                constructor,
                parameters.stream()
                        .map(each -> isSet(each.key(prefix))
                                ? read(each.key(prefix), each.toBindable())
                                : findDefault(each.key(prefix), each, type.toClass()))
                        .toList());
    }

    private Object findDefault(ConfigurationPropertyName key, BindableProperty parameter, Class<?> owner) {
        Class<?> type = parameter.type().toClass();
        for (Annotation each : parameter.annotations()) {
            if (!(each instanceof DefaultValue fallback)) continue;
            if (fallback.value().length == 0 && BindableProperty.isDataObject(type))
                return create(key, parameter.type());
            if (fallback.value().length != 1 || !BeanUtils.isSimpleValueType(type)) return SpecialValue.UNKNOWN;
            Binder literal = new Binder(new MapConfigurationPropertySource(Map.of("value", fallback.value()[0])));
            return simulation.copy(literal.bind("value", parameter.toBindable()).orElse(null), type);
        }
        if (KotlinDetector.isKotlinType(owner) || type == Optional.class) return SpecialValue.UNKNOWN;
        return simulation.copy(type.isPrimitive() ? 0 : null, type);
    }

    private void bind(ConfigurationPropertyName prefix, Object target) {
        Class<?> type = simulation.manage(target, false).orElse(null);
        if (type == null || Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)) {
            simulation.forget(target);
            simulation.forget(createStandIn(prefix));
            return;
        }
        // Spring Boot calls setters in this order.
        BindableProperty.ofBean(ResolvableType.forClass(type)).stream()
                .filter(each -> isSet(each.key(prefix)))
                .sorted(Comparator.comparing(SimulatedBinder::orderOf))
                .forEach(each -> bindProperty(each.key(prefix), each, target));
    }

    private static String orderOf(BindableProperty property) {
        Method getter = property.getter();
        return (getter == null ? "2" : getter.getName().startsWith("is") ? "0" : "1") + property.javaName();
    }

    private void bindProperty(ConfigurationPropertyName key, BindableProperty property, Object target) {
        Class<?> type = property.type().toClass();
        boolean merges =
                Map.class.isAssignableFrom(type) || (BindableProperty.isDataObject(type) && !view.hasValue(key));
        Method getter = property.getter();
        Method setter = property.setter();
        Object value = getter != null && (merges || setter == null)
                ? simulation.invoke(target, getter, List.of())
                : SpecialValue.NULL;
        if (value == SpecialValue.NULL) value = read(key, property.toBindable());
        else if (type.isRecord()) value = createStandIn(key);
        else if (value instanceof HashMap<?, ?> || value instanceof EnumMap<?, ?> || value instanceof TreeMap<?, ?>)
            simulation.invoke(value, PUT_ALL, List.of(read(key, property.toBindable())));
        else if (value instanceof ArrayList<?> || value instanceof HashSet<?>) {
            Object elements = read(key, property.toBindable());
            if (elements == SpecialValue.NULL) return;
            simulation.invoke(value, CLEAR, List.of());
            simulation.invoke(value, ADD_ALL, List.of(elements));
        } else bind(key, value);
        if (setter != null && value != SpecialValue.NULL) simulation.invoke(target, setter, List.of(value));
    }

    private boolean isSet(ConfigurationPropertyName key) {
        return view.hasValue(key) || view.hasValueBelow(key);
    }

    private Object read(ConfigurationPropertyName key, Bindable<?> target) {
        Object value = convert(key, target);
        return value == SpecialValue.UNKNOWN ? createStandIn(key) : value;
    }

    private Object convert(ConfigurationPropertyName key, Bindable<?> target) {
        ResolvableType type = target.getType();
        Class<?> raw = type.toClass();
        if (!view.hasValueBelow(key)
                || (!BindableProperty.isDataObject(raw) && !BindableProperty.holdsDataObjects(type)))
            return simulation.copy(binder.bindProperty(view, key, target, binder.propertyHandler(bean)), raw);
        ResolvableType element = BindableProperty.elementType(type);
        if (element == null) return view.hasValue(key) ? SpecialValue.UNKNOWN : create(key, type);
        // A list comes whole from one source, while the lookups here see all sources.
        boolean oneSource = view.sources().stream()
                        .filter(each -> each.containsDescendantOf(key) == ConfigurationPropertyState.PRESENT)
                        .count()
                == 1;
        if (raw == List.class && oneSource && !view.hasValue(key)) {
            List<Object> list = new ArrayList<>();
            for (int i = 0; isSet(key.append("[" + i + "]")); i++)
                list.add(read(key.append("[" + i + "]"), Bindable.of(element)));
            return simulation.adopt(list);
        }
        if (raw != Map.class || type.resolveGeneric(0) != String.class) return SpecialValue.UNKNOWN;
        Map<String, Object> map = new LinkedHashMap<>();
        for (String name : view.binder()
                .bind(key, Bindable.mapOf(String.class, Object.class))
                .get()
                .keySet()) {
            ConfigurationPropertyName entry = key.append(PropertyDiff.nameOf(name));
            map.put(name, isSet(entry) ? read(entry, Bindable.of(element)) : createStandIn(key));
        }
        return simulation.adopt(map);
    }
}
