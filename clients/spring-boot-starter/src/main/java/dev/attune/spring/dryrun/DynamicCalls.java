package dev.attune.spring.dryrun;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Handle;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/** Executes {@code invokedynamic} for string concatenation and for lambdas. Other uses give an unknown value. */
final class DynamicCalls {
    private static final char ARGUMENT_TAG = 1;
    private static final char CONSTANT_TAG = 2;

    private final CallDispatcher calls;
    private final Class<?> caller;

    DynamicCalls(CallDispatcher calls, Class<?> caller) {
        this.calls = calls;
        this.caller = caller;
    }

    Object call(MethodCode.DynamicCall call, List<Object> arguments) {
        MethodType type = MethodType.fromMethodDescriptorString(call.descriptor(), caller.getClassLoader());
        if (call.name().equals("makeConcatWithConstants"))
            return concatenate((String) call.constants().get(0), type, arguments);

        if (!call.name().equals("metafactory")) return skip(arguments);

        Handle body = (Handle) call.constants().get(1);
        if (!ValueTypes.isRunnable(type.returnType(), "")) return createStandIn(type.returnType(), body, arguments);
        Object lambda = Proxy.newProxyInstance(
                DynamicCalls.class.getClassLoader(), new Class<?>[] {type.returnType()}, (proxy, method, given) -> {
                    if (!Modifier.isAbstract(method.getModifiers())) throw new UndecidableException();
                    return runLambda(body, arguments, given == null ? new Object[0] : given, method.getReturnType());
                });
        calls.heap()
                .link(Stream.concat(
                                arguments.stream(),
                                Stream.of(lambda, createStandIn(type.returnType(), body, List.of())))
                        .toList());
        return lambda;
    }

    private Object skip(List<Object> arguments) {
        calls.heap().escapeAll(arguments);
        return SpecialValue.UNKNOWN;
    }

    /** Creates a lambda that only interpreted code can call. A method reference is not followed, because it may convert its arguments. */
    private Object createStandIn(Class<?> type, Handle body, List<Object> captured) {
        CallModel model = (owner, method, given) -> {
            List<Method> named = Arrays.stream(type.getMethods())
                    .filter(each -> each.getName().equals(method))
                    .toList();
            if (!body.getName().startsWith("lambda$")
                    || named.size() != 1
                    || !Modifier.isAbstract(named.get(0).getModifiers())) return null;
            return callBody(
                    body,
                    Stream.concat(captured.stream(), given.stream().skip(1)).toList());
        };
        return new SimulatedObject(
                type,
                new SimulatedObject.StandIn(
                        body.getName(),
                        () -> {
                            // Unknown code can call a lambda that has escaped.
                            calls.heap().markSkipped(Set.of(body.getName()));
                            if (body.getOwner().equals(Type.getInternalName(caller)))
                                BytecodeCache.findDeclared(caller, body.getName() + body.getDesc())
                                        .ifPresent(calls::markSkipped);
                            return captured;
                        },
                        model));
    }

    private Object concatenate(String recipe, MethodType type, List<Object> arguments) {
        if (recipe.indexOf(CONSTANT_TAG) >= 0 || !arguments.stream().allMatch(calls.heap()::isKnown))
            return skip(arguments);
        String[] literals = recipe.split(String.valueOf(ARGUMENT_TAG), -1);
        StringBuilder text = new StringBuilder(literals[0]);
        try {
            for (int i = 0; i < arguments.size(); i++)
                text.append(ValueTypes.toReal(arguments.get(i), type.parameterType(i)))
                        .append(literals[i + 1]);
        } catch (UndecidableException simulatedObject) {
            return skip(arguments);
        }
        return text.toString();
    }

    private @Nullable Object runLambda(Handle body, List<Object> captured, Object[] given, Class<?> returned) {
        Class<?> owner = BytecodeCache.load(caller, body.getOwner());
        MethodType type = MethodType.fromMethodDescriptorString(body.getDesc(), caller.getClassLoader());
        List<Object> arguments = new ArrayList<>(captured);
        if (body.getTag() == Opcodes.H_NEWINVOKESPECIAL) arguments.add(0, new SimulatedObject(owner));
        for (int i = 0; i < given.length; i++) {
            int parameter = type.parameterCount() - given.length + i;
            arguments.add(ValueTypes.fromReal(given[i], parameter < 0 ? owner : type.parameterType(parameter)));
        }
        Object result = callBody(body, arguments);
        if (returned == void.class) return null;
        // The heap does not see where real code stores a result, so it could not tell when a mutable one escapes.
        if (!ValueTypes.isImmutable(result) && !(result instanceof SimulatedException)) {
            calls.heap().escape(result);
            if (!(result instanceof SimulatedObject)) throw new UndecidableException();
        }
        return ValueTypes.toReal(result, type.returnType());
    }

    private Object callBody(Handle body, List<Object> arguments) {
        int opcode =
                switch (body.getTag()) {
                    case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
                    case Opcodes.H_INVOKESPECIAL, Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
                    default -> Opcodes.INVOKEVIRTUAL;
                };
        return calls.call(
                opcode,
                BytecodeCache.load(caller, body.getOwner()),
                new MethodCode.MemberRef(body.getOwner(), body.getName(), body.getDesc()),
                arguments);
    }
}
