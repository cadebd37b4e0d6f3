package dev.attune.spring.dryrun;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/**
 * One path through interpreted code. Arguments must be {@link SpecialValue}s or results of this simulation, never objects of the running
 * application. Not thread-safe.
 */
public final class CodeSimulation {
    private static final int PATHS_MAX = 32;

    private final CallDispatcher calls = new CallDispatcher(this::guess);
    private final List<Boolean> path;
    private final Map<String, SimulationTrace> traces = new HashMap<>();
    private final @Nullable String explored;
    private int guessed;

    /** Creates a simulation that skips the rest of a method at a branch on an unknown value. */
    public CodeSimulation() {
        this(List.of(), null);
    }

    private CodeSimulation(List<Boolean> path, @Nullable String explored) {
        this.path = path;
        this.explored = explored;
    }

    /**
     * Returns the exception that ends one part of a script, if the part throws on every path, whatever the unknown values are.
     *
     * @param script returns the trace of that part
     */
    public static Optional<String> findCertainFailure(String part, Function<CodeSimulation, SimulationTrace> script) {
        List<Boolean> path = new ArrayList<>();
        // The shorter paths end at checks of unknown values, which pass in a real run.
        NavigableMap<Integer, String> failuresByLength = new TreeMap<>();
        for (int i = 0; i < PATHS_MAX; i++) {
            CodeSimulation simulation = new CodeSimulation(path, part);
            SimulationTrace trace = script.apply(simulation);
            if (trace.failure == null) return Optional.empty();
            failuresByLength.put(trace.steps, trace.failure);

            int unexplored = path.lastIndexOf(true);
            if (unexplored < 0) return Optional.of(failuresByLength.lastEntry().getValue());
            path.subList(unexplored, path.size()).clear();
            path.add(false);
        }
        return Optional.empty();
    }

    private boolean guess() {
        if (!calls.heap().trace.equals(traces.get(explored))) throw new UndecidableException();
        if (guessed == path.size()) path.add(true);
        return path.get(guessed++);
    }

    /** Runs a named part, such as the creation of one bean. An exception of the interpreted code is recorded and gives an unknown result. */
    public Object runPart(String name, Supplier<Object> part) {
        return calls.runPart(traceOf(name), part);
    }

    public SimulationTrace traceOf(String part) {
        return traces.computeIfAbsent(part, key -> new SimulationTrace());
    }

    /** Sets the model that is consulted before each call. */
    public void setModel(CallModel model) {
        calls.model = model;
    }

    /** Returns an exception that interpreted code can catch as {@code type}. */
    public static RuntimeException createException(Class<? extends Throwable> type, String message) {
        return new SimulatedException(type, message);
    }

    /**
     * Creates an object that is not null and has unknown fields. A call that {@code methods} does not know makes the object escape.
     *
     * @param label identifies the object in a trace
     * @param content supplies the values that escape with the object
     */
    public Object createStandIn(String label, Supplier<List<Object>> content, CallModel methods) {
        return new SimulatedObject(Object.class, new SimulatedObject.StandIn(label, content, methods));
    }

    /** Creates a stand-in without content or methods. */
    public Object createStandIn(String label) {
        return createStandIn(label, List::of, CallModel.NONE);
    }

    /** Creates a stand-in for an object of a known class. */
    public Object createStandIn(String label, Class<?> type) {
        return new SimulatedObject(type, new SimulatedObject.StandIn(label, List::of, CallModel.NONE));
    }

    /** Creates a stand-in that passes its calls to {@code advice}. A call that the advice cannot simulate makes the target escape. */
    public Object createProxy(Object target, CallAdvice advice) {
        SimulatedObject proxy = new SimulatedObject(
                Object.class, new SimulatedObject.StandIn("proxy", () -> List.of(target), CallModel.NONE));
        proxy.advice = advice;
        return proxy;
    }

    /** Copies a value out of the simulation. Returns the unknown value unless it consists of known value types. */
    public @Nullable Object export(Object value, Class<?> declared) {
        if (value == SpecialValue.NULL) return null;
        return calls.heap().isKnown(value)
                ? ValueTypes.copy(ValueTypes.toReal(value, declared), Object.class)
                : SpecialValue.UNKNOWN;
    }

    /** Copies a configuration value into the simulation. The result is unknown unless it consists of value types. */
    public Object copy(@Nullable Object value, Class<?> declared) {
        Object copy = ValueTypes.copy(value, declared);
        linkElements(copy);
        return copy;
    }

    /** Returns a new collection or map of simulated values as a value of the simulation. */
    public Object adopt(Object container) {
        linkElements(container);
        return container;
    }

    private void linkElements(Object container) {
        Object content = container;
        if (container instanceof Map<?, ?> map)
            content =
                    Stream.concat(map.keySet().stream(), map.values().stream()).toList();
        if (container instanceof Object[] array) content = Arrays.asList(array);
        if (container instanceof Optional<?> optional)
            content = optional.stream().toList();
        if (!(content instanceof Collection<?> elements)) return;
        for (Object each : elements) {
            calls.heap().link(List.of(container, each));
            linkElements(each);
        }
        if (elements.stream().anyMatch(SpecialValue.class::isInstance))
            calls.heap().escape(container);
    }

    public Object construct(Constructor<?> constructor, List<Object> arguments) {
        Class<?> type = constructor.getDeclaringClass();
        return calls.call(
                Opcodes.INVOKESPECIAL,
                type,
                new MethodCode.MemberRef(type.getName(), "<init>", Type.getConstructorDescriptor(constructor)),
                Stream.concat(Stream.of(new SimulatedObject(type)), arguments.stream())
                        .toList());
    }

    /** @param receiver ignored for a static method */
    public Object invoke(Object receiver, Method method, List<Object> arguments) {
        Class<?> type = method.getDeclaringClass();
        MethodCode.MemberRef target =
                new MethodCode.MemberRef(type.getName(), method.getName(), Type.getMethodDescriptor(method));
        if (Modifier.isStatic(method.getModifiers())) return calls.call(Opcodes.INVOKESTATIC, type, target, arguments);
        return calls.call(
                Opcodes.INVOKEVIRTUAL,
                type,
                target,
                Stream.concat(Stream.of(receiver), arguments.stream()).toList());
    }

    public Object getField(Object target, Field field) {
        return calls.heap().readField(target, field);
    }

    public void setField(Object target, Field field, Object value) {
        calls.heap().writeField(target, field, value);
    }

    /** Returns the class of a simulated object, or the interface of a lambda. Returns {@code Object} for any other value. */
    public static Class<?> typeOf(Object value) {
        return value instanceof SimulatedObject object ? object.type : Object.class;
    }

    /** Makes the mutable state of a value unknown. */
    public void forget(Object value) {
        calls.heap().escape(value);
    }

    /** Makes the mutable state of a value unknown, and names the code that receives the value. */
    public void forget(Object value, String destination) {
        String outer = calls.heap().destination;
        calls.heap().destination = destination;
        forget(value);
        calls.heap().destination = outer;
    }

    /**
     * Marks an object whose properties Spring sets, and returns its class. Returns nothing for a value that is not a simulated object.
     *
     * @param injected whether a framework may set fields that the script leaves null
     */
    public Optional<Class<?>> manage(Object value, boolean injected) {
        if (!(value instanceof SimulatedObject object) || object.standIn != null) return Optional.empty();
        object.configuredIn = calls.heap().trace;
        object.injected |= injected;
        return Optional.of(object.type);
    }
}
