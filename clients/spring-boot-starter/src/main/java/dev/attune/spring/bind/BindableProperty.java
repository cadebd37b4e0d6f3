package dev.attune.spring.bind;

import dev.attune.spring.source.PropertyDiff;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** A JavaBean property or a constructor parameter, found by the rules of Spring Boot's binder. */
record BindableProperty(
        String javaName,
        ResolvableType type,
        List<Annotation> annotations,
        @Nullable Method getter,
        @Nullable Method setter,
        @Nullable Field field) {

    /** Returns the properties that have a getter or a setter. */
    static List<BindableProperty> ofBean(ResolvableType owner) {
        Map<String, List<Method>> accessors = new LinkedHashMap<>();
        for (Method method : ReflectionUtils.getAllDeclaredMethods(owner.toClass())) {
            String name = propertyName(method);
            if (name != null)
                accessors.computeIfAbsent(name, each -> new ArrayList<>()).add(method);
        }
        List<BindableProperty> properties = new ArrayList<>();
        accessors.forEach((name, methods) -> properties.add(ofAccessors(owner, name, methods)));
        return properties;
    }

    private static @Nullable String propertyName(Method method) {
        int excluded = Modifier.PRIVATE | Modifier.PROTECTED | Modifier.ABSTRACT | Modifier.STATIC;
        if ((method.getModifiers() & excluded) != 0 || method.isBridge() || method.getDeclaringClass() == Object.class)
            return null;
        for (String prefix : List.of("get", "is", "set"))
            if (method.getName().startsWith(prefix)
                    && method.getName().length() > prefix.length()
                    && method.getParameterCount() == (prefix.equals("set") ? 1 : 0))
                return StringUtils.uncapitalize(method.getName().substring(prefix.length()));
        return null;
    }

    private static BindableProperty ofAccessors(ResolvableType owner, String name, List<Method> methods) {
        Method getter = methods.stream()
                .filter(method -> method.getParameterCount() == 0)
                .findFirst()
                .orElse(null);
        Method setter = null;
        for (Method method : methods)
            if (method.getParameterCount() == 1
                    && (setter == null || (getter != null && getter.getReturnType() == method.getParameterTypes()[0])))
                setter = method;
        Method typed = setter != null ? setter : methods.get(0);
        MethodParameter position = new MethodParameter(typed, setter != null ? 0 : -1);
        Field field = ReflectionUtils.findField(owner.toClass(), name);
        List<Annotation> annotations = field == null ? List.of() : List.of(field.getDeclaredAnnotations());
        return new BindableProperty(
                name, ResolvableType.forMethodParameter(position, owner), annotations, getter, setter, field);
    }

    /** Returns the parameters of a constructor; none if their names were not compiled in. */
    static List<BindableProperty> ofConstructor(Constructor<?> constructor, ResolvableType owner) {
        String[] names = new DefaultParameterNameDiscoverer().getParameterNames(constructor);
        List<BindableProperty> properties = new ArrayList<>();
        for (int i = 0; names != null && i < names.length; i++) {
            MethodParameter parameter = new MethodParameter(constructor, i);
            properties.add(new BindableProperty(
                    names[i],
                    ResolvableType.forMethodParameter(parameter, owner),
                    List.of(parameter.getParameterAnnotations()),
                    null,
                    null,
                    ReflectionUtils.findField(owner.toClass(), names[i])));
        }
        return properties;
    }

    /** Returns the properties of a type, whether setters or a constructor bind it. */
    static List<BindableProperty> ofType(ResolvableType type) {
        List<BindableProperty> all = new ArrayList<>(ofBean(type));
        Constructor<?> constructor = findBindConstructor(Bindable.of(type), true);
        if (constructor != null) all.addAll(ofConstructor(constructor, type));
        return all;
    }

    /** Returns the constructor that binds a type, or null if setters bind it. */
    static @Nullable Constructor<?> findBindConstructor(Bindable<?> target, boolean nested) {
        Constructor<?> found = BindConstructorProvider.DEFAULT.getBindConstructor(target, nested);
        if (found != null || target.getValue() != null) return found;
        // Spring Boot 2.7 has this annotation in another package, and its default provider ignores it.
        for (Constructor<?> each : target.getType().toClass().getDeclaredConstructors())
            if (hasAnnotation(Arrays.asList(each.getAnnotations()), "ConstructorBinding")) return each;
        return null;
    }

    /** Matches by simple name, because the package depends on the version of Spring Boot. */
    static boolean hasAnnotation(List<Annotation> annotations, String simpleName) {
        return annotations.stream()
                .anyMatch(each -> each.annotationType().getSimpleName().equals(simpleName));
    }

    /** Returns whether binding treats a class as an object with properties of its own. */
    static boolean isDataObject(Class<?> type) {
        return !BeanUtils.isSimpleValueType(type)
                && !type.isArray()
                && !type.getName().startsWith("java.")
                && !Collection.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type);
    }

    /** Returns the element type of an array or collection, the value type of a map, or null for other types. */
    static @Nullable ResolvableType elementType(ResolvableType type) {
        if (type.isArray()) return type.getComponentType();
        if (Map.class.isAssignableFrom(type.toClass())) return type.asMap().getGeneric(1);
        return Collection.class.isAssignableFrom(type.toClass())
                ? type.asCollection().getGeneric(0)
                : null;
    }

    static boolean holdsDataObjects(ResolvableType type) {
        ResolvableType element = elementType(type);
        return element != null && (isDataObject(element.toClass()) || holdsDataObjects(element));
    }

    /** Returns whether a value of this type at {@code prefix} can take a key at or below that prefix. If in doubt, it can. */
    static boolean accepts(ResolvableType type, ConfigurationPropertyName prefix, ConfigurationPropertyName key) {
        if (prefix.equals(key)) return true;
        ResolvableType element = elementType(type);
        if (element != null) return accepts(element, key.chop(prefix.getNumberOfElements() + 1), key);
        if (!isDataObject(type.toClass()) || Modifier.isAbstract(type.toClass().getModifiers())) return true;
        List<BindableProperty> all = ofType(type);
        return all.isEmpty()
                || all.stream().anyMatch(each -> {
                    ConfigurationPropertyName own = each.key(prefix);
                    return (own.equals(key) || own.isAncestorOf(key)) && accepts(each.type, own, key);
                });
    }

    /** Returns the key of this property in the object at {@code prefix}. */
    ConfigurationPropertyName key(ConfigurationPropertyName prefix) {
        String name = javaName;
        for (Annotation each : annotations) if (each instanceof Name renamed) name = renamed.value();
        return prefix.append(PropertyDiff.nameOf(DataObjectPropertyName.toDashedForm(name)));
    }

    Bindable<?> toBindable() {
        return Bindable.of(type).withAnnotations(annotations.toArray(new Annotation[0]));
    }

    /** Returns the declared type, or the class of {@code value} if that is a subclass. */
    ResolvableType typeOf(@Nullable Object value) {
        return value == null || value.getClass() == type.toClass() ? type : ResolvableType.forClass(value.getClass());
    }

    /** Returns whether a field of the same name and a matching type stores the value. */
    boolean hasField() {
        return field != null && ClassUtils.isAssignable(type.toClass(), field.getType()) && field.trySetAccessible();
    }

    boolean hasInstanceField() {
        return field != null && hasField() && !Modifier.isStatic(field.getModifiers());
    }

    boolean isReadable() {
        return hasField() || getter != null;
    }

    /** Reads the field without running application code. Returns null if there is no field. */
    @Nullable Object readField(Object owner) {
        return field != null && hasField() ? ReflectionUtils.getField(field, owner) : null;
    }

    /** Reads the field, or else calls the getter. Returns null if there is neither. */
    @Nullable Object read(Object owner) {
        return hasField() ? readField(owner) : callGetter(owner);
    }

    /** Calls the getter, which may create a nested object on first use. Returns null if there is no getter. */
    @Nullable Object callGetter(Object owner) {
        if (getter == null) return null;
        ReflectionUtils.makeAccessible(getter);
        return ReflectionUtils.invokeMethod(getter, owner);
    }
}
