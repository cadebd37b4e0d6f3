package dev.attune.spring.dryrun;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The fields and array elements of one dry run. An object <em>escapes</em> when code that is not interpreted can reach it. From then on its
 * mutable state is unknown. Not thread-safe.
 */
final class SimulatedHeap {
    /** The largest size for which an array or a collection is really allocated. */
    static final int SIZE_MAX = 10_000;

    private final Set<Object> escaped = Collections.newSetFromMap(new IdentityHashMap<>());
    private final IdentityHashMap<Object, List<Object>> links = new IdentityHashMap<>();
    private final Map<Field, Object> constants = new HashMap<>();
    private final Set<Class<?>> initialized = new HashSet<>();
    private final Set<String> skippedMembers = new HashSet<>();
    private final Consumer<Class<?>> initializer;

    /** The trace of the part that is running. */
    SimulationTrace trace = new SimulationTrace();

    /** The call that the trace names as the destination of escaping values. */
    String destination = "";

    /** @param initializer interprets the static initializer of a class */
    SimulatedHeap(Consumer<Class<?>> initializer) {
        this.initializer = initializer;
    }

    static Class<?> typeOf(Object value) {
        if (value instanceof SimulatedObject object) return object.type;
        return value instanceof SimulatedException exception ? exception.type() : value.getClass();
    }

    static Object dereference(Object value) {
        if (value == SpecialValue.NULL) throw new SimulatedException(NullPointerException.class, null);
        return value;
    }

    void escape(Object value) {
        escapeAll(List.of(value));
    }

    void escapeAll(List<Object> values) {
        List<String> content = new ArrayList<>();
        Deque<Object> reached = new ArrayDeque<>(values);
        while (!reached.isEmpty()) {
            Object each = reached.pop();
            content.add(ValueTypes.describe(each));
            trace.environmentEscaped |= each instanceof PropertyResolver;
            if (ValueTypes.isImmutable(each) || !escaped.add(each)) continue;
            if (each instanceof SimulatedObject object)
                reached.addAll(
                        object.standIn == null
                                ? object.fields.values()
                                : object.standIn.content().get());
            if (each.getClass().isArray()) content.add(Integer.toString(Array.getLength(each)));
            reached.addAll(links.getOrDefault(each, List.of()));
        }
        trace.record(destination, content);
    }

    /** Makes the state unknown that a skipped instance method can reach. */
    void escapeReceiver(Object receiver, MethodCode code) {
        FieldUsage usage = FieldUsage.find(typeOf(receiver), code).orElse(null);
        if (usage == null || !(receiver instanceof SimulatedObject object)) {
            escape(receiver);
            return;
        }
        escapeAll(Stream.concat(usage.read.stream(), usage.written.stream())
                .map(each -> object.fields.getOrDefault(each, SpecialValue.NULL))
                .toList());
        usage.written.forEach(each -> object.fields.put(each, SpecialValue.UNKNOWN));
    }

    /** Records the fields and methods that skipped code may use on escaped beans. */
    void markSkipped(Set<String> members) {
        skippedMembers.addAll(members);
    }

    /** Records that these values may refer to each other, as a collection, its iterator and its elements do. */
    void link(List<Object> values) {
        for (Object each : values)
            if (!ValueTypes.isImmutable(each))
                links.computeIfAbsent(each, key -> new ArrayList<>()).addAll(values);
    }

    /** Returns whether real code would get a correct result from a value. */
    boolean isKnown(Object value) {
        return value != SpecialValue.UNKNOWN && (value instanceof SimulatedObject || !escaped.contains(value));
    }

    Object readField(Object target, Field field) {
        if (!(dereference(target) instanceof SimulatedObject object))
            return target instanceof Enum<?> && target != SpecialValue.UNKNOWN
                    ? readConstant(target, field)
                    : SpecialValue.UNKNOWN;
        if (object.standIn != null) escape(object);
        Object value = object.fields.get(field);
        if (escaped.contains(object) && (value == null || !isStable(object, field))) return SpecialValue.UNKNOWN;
        if (value != null) return value;
        if (field.getType().isPrimitive()) return ValueTypes.fromReal(0, field.getType());
        return object.injected ? SpecialValue.UNKNOWN : SpecialValue.NULL;
    }

    private boolean isStable(SimulatedObject object, Field field) {
        if (Modifier.isFinal(field.getModifiers())) return true;
        String setter = "set" + StringUtils.capitalize(field.getName());
        // Other beans rarely call the setters of a properties bean, but often those of a service.
        if (object.injected
                && !trace.equals(object.configuredIn)
                && ClassUtils.hasAtLeastOneMethodWithName(object.type, setter)) return false;
        return object.configuredIn != null
                && !skippedMembers.contains(field.getName())
                && !skippedMembers.contains(setter)
                && !BytecodeCache.isReassigned(object.type, field);
    }

    void writeField(Object target, Field field, Object value) {
        if (SimulatedObject.isStandIn(target)) escape(target);
        if (dereference(target) instanceof SimulatedObject object) object.fields.put(field, value);
        if (!(target instanceof SimulatedObject) || escaped.contains(target)) escape(value);
    }

    /** Only immutable constants are known. Those of the application come from interpreting the static initializer. */
    Object readStatic(Field field) {
        Class<?> owner = field.getDeclaringClass();
        if (ValueTypes.isPlainEnum(owner) || ValueTypes.isRunnable(owner, "")) return readConstant(null, field);
        if (Modifier.isFinal(field.getModifiers()) && initialized.add(owner)) initializer.accept(owner);
        return constants.getOrDefault(field, SpecialValue.UNKNOWN);
    }

    void writeStatic(Field field, Object value) {
        // The compiler keeps the table of a switch over an enum in a synthetic class.
        if (Modifier.isFinal(field.getModifiers())
                && (ValueTypes.isImmutable(value) || field.getDeclaringClass().isSynthetic()))
            constants.put(field, value);
        else escape(value);
        if (Modifier.isFinal(field.getModifiers()) && value instanceof SimulatedObject)
            constants.put(
                    field,
                    new SimulatedObject(
                            Object.class, new SimulatedObject.StandIn(field.getName(), List::of, CallModel.NONE)));
    }

    private static Object readConstant(@Nullable Object target, Field field) {
        if (!Modifier.isFinal(field.getModifiers()) || !field.trySetAccessible()) return SpecialValue.UNKNOWN;
        Object value = ValueTypes.fromReal(ReflectionUtils.getField(field, target), field.getType());
        return ValueTypes.isImmutable(value) ? value : SpecialValue.UNKNOWN;
    }

    Object createArray(Class<?> component, Object length) {
        if (!(length instanceof Integer size) || size > SIZE_MAX) {
            escape(length);
            return SpecialValue.UNKNOWN;
        }
        if (size < 0) throw new SimulatedException(NegativeArraySizeException.class, size.toString());
        return Array.newInstance(component, size);
    }

    Object readElement(Object array, Object index) {
        if (!isKnown(dereference(array)) || !(index instanceof Integer position)) {
            escapeAll(List.of(array, index));
            return SpecialValue.UNKNOWN;
        }
        return ValueTypes.fromReal(
                Array.get(array, checkIndex(array, position)), array.getClass().getComponentType());
    }

    void writeElement(Object array, Object index, Object value) {
        if (isKnown(dereference(array)) && isKnown(value) && index instanceof Integer position) {
            Class<?> component = array.getClass().getComponentType();
            Object real = ValueTypes.toReal(value, component);
            if (ClassUtils.isAssignableValue(component, real)) {
                Array.set(array, checkIndex(array, position), real);
                link(List.of(array, value));
                return;
            }
        }
        escapeAll(List.of(array, index, value));
    }

    private static int checkIndex(Object array, int index) {
        if (index >= 0 && index < Array.getLength(array)) return index;
        throw new SimulatedException(
                ArrayIndexOutOfBoundsException.class, "index " + index + ", length " + Array.getLength(array));
    }
}
