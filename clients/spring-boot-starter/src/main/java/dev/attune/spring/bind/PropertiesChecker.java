package dev.attune.spring.bind;

import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.lang.reflect.Constructor;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;
import org.springframework.validation.Errors;
import org.springframework.validation.MapBindingResult;
import org.springframework.validation.SmartValidator;

/**
 * Checks new values against one properties bean without side effects. It converts each changed value to the declared
 * type and checks the constraints of that property. If {@link PurityAnalyzer} proves that it is safe, it also binds and
 * validates a new instance, as the next startup would. Not thread-safe.
 */
public final class PropertiesChecker {
    private final ReleaseBinder binder;
    private final PropertiesBean bean;
    private final PropertyDiff diff;
    private final Set<ConfigurationPropertyName> properties = new HashSet<>();
    private final Map<ConfigurationPropertyName, ResolvableType> containers = new HashMap<>();
    private boolean checking;

    /** Creates a checker. Its methods must run on a thread that sees the new values. */
    public PropertiesChecker(ReleaseBinder binder, PropertiesBean bean, PropertyDiff diff) {
        this.binder = binder;
        this.bean = bean;
        this.diff = diff;
    }

    /** Throws an exception that names the key if a new value does not bind or is invalid. */
    public void check() {
        checking = true;
        visitRoot();
        if (!bean.annotation().ignoreUnknownFields()) rejectUnknownKeys();
        if (!bean.canBindNewInstance()) return;
        try {
            bindNewInstance(diff.newValues());
        } catch (RuntimeException e) {
            // A bean with injected collaborators cannot be built here, whatever the values are.
            if (diff.testOldValues(this::bindsNewInstance)) throw nameRemovedKeys(e);
        }
    }

    /** Returns the changed keys that bind to a property of the bean. */
    public Set<ConfigurationPropertyName> findBoundKeys() {
        checking = false;
        visitRoot();
        return diff.changedNames().stream()
                .filter(key -> isBound(key) && !missesElement(key))
                .collect(Collectors.toSet());
    }

    /** Returns whether a key is inside an object of a map or list, but is none of its properties. */
    private boolean missesElement(ConfigurationPropertyName key) {
        return containers.entrySet().stream()
                .anyMatch(each -> each.getKey().isAncestorOf(key)
                        && !BindableProperty.accepts(each.getValue(), each.getKey(), key));
    }

    private boolean isBound(ConfigurationPropertyName key) {
        for (ConfigurationPropertyName each = key; !each.isEmpty(); each = each.getParent())
            if (properties.contains(each)) return true;
        return false;
    }

    private void rejectUnknownKeys() {
        for (ConfigurationPropertyName key : diff.changedNames())
            if (bean.prefix().isAncestorOf(key)
                    && !isBound(key)
                    && diff.newValues().hasValue(key))
                throw new IllegalArgumentException(key + ": unknown key (expected: a property of "
                        + bean.type().getSimpleName() + ")");
    }

    /** A constructor that misses a value, such as that of a Kotlin data class, often does not name the key. */
    private RuntimeException nameRemovedKeys(RuntimeException failure) {
        List<ConfigurationPropertyName> removed = diff.changedNames().stream()
                .filter(key -> isBound(key) && !diff.newValues().hasValue(key))
                .toList();
        if (removed.isEmpty()) return failure;
        return new IllegalArgumentException(
                BindFailureFormatter.describe(failure) + "; the release removes " + removed);
    }

    private boolean bindsNewInstance(PropertyView view) {
        try {
            bindNewInstance(view);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    private void bindNewInstance(PropertyView view) {
        Object instance = bean.isValueObject() ? null : BeanUtils.instantiateClass(bean.type());
        Bindable<Object> target = Bindable.of(ResolvableType.forClass(bean.type()));
        binder.binder(view)
                .bindOrCreate(
                        bean.prefix(),
                        instance == null ? target : target.withExistingValue(instance),
                        binder.beanHandler(bean, instance));
    }

    private void visitRoot() {
        ResolvableType type = ResolvableType.forClass(bean.type());
        if (BindableProperty.elementType(type) != null) properties.add(bean.prefix());
        else visitObject(bean.prefix(), type, bean.instance(), bean.isValueObject(), bean.isValidated());
    }

    private void visitObject(
            ConfigurationPropertyName prefix,
            ResolvableType type,
            @Nullable Object current,
            boolean created,
            boolean validated) {
        Constructor<?> constructor = created ? BindableProperty.findBindConstructor(Bindable.of(type), true) : null;
        List<BindableProperty> all =
                constructor == null ? BindableProperty.ofBean(type) : BindableProperty.ofConstructor(constructor, type);
        for (BindableProperty property : all) {
            ConfigurationPropertyName key = property.key(prefix);
            if (!diff.hasChanged(key)) continue;
            Object part = current == null ? null : property.readField(current);
            ResolvableType partType = property.typeOf(part);
            boolean cascades = validated && BindableProperty.hasAnnotation(property.annotations(), "Valid");
            if (BindableProperty.isDataObject(partType.toClass())
                    && (!diff.changedChildren(key).isEmpty() || diff.newValues().hasValueBelow(key))) {
                visitObject(key, partType, part, part == null || constructor != null, cascades);
                continue;
            }
            properties.add(key);
            if (BindableProperty.holdsDataObjects(property.type())) containers.put(key, property.type());
            if (!checking) continue;
            if (BindableProperty.holdsDataObjects(property.type())
                    && diff.newValues().hasValueBelow(key)) visitElements(key, property.type(), cascades);
            else checkValue(prefix, type.toClass(), property, validated);
        }
    }

    private void visitElements(ConfigurationPropertyName key, ResolvableType type, boolean validated) {
        Set<ConfigurationPropertyName> children = diff.changedChildren(key);
        ResolvableType element = BindableProperty.elementType(type);
        if (!diff.newValues().hasValueBelow(key)) convert(key, Bindable.of(type));
        else if (element == null) visitObject(key, type, null, true, validated);
        else children.forEach(child -> visitElements(child, element, validated));
    }

    private void checkValue(
            ConfigurationPropertyName prefix, Class<?> owner, BindableProperty property, boolean validated) {
        ConfigurationPropertyName key = property.key(prefix);
        Object value = convert(key, property.toBindable());
        PropertiesBean.DefaultValue fallback = bean.defaults().get(key);
        if (value == null && fallback == null) return;
        if (value == null && fallback != null) value = fallback.value();
        SmartValidator validator = validated ? binder.constraintValidator(bean) : null;
        if (validator == null || !property.hasInstanceField()) return;
        Errors errors = new MapBindingResult(Collections.singletonMap(property.javaName(), value), prefix.toString());
        validator.validateValue(owner, property.javaName(), value, errors);
        if (errors.hasErrors())
            throw new IllegalArgumentException(
                    String.join("; ", BindFailureFormatter.describe(prefix, errors.getAllErrors())));
    }

    private @Nullable Object convert(ConfigurationPropertyName key, Bindable<?> target) {
        return binder.bindProperty(diff.newValues(), key, target, binder.propertyHandler(bean));
    }
}
