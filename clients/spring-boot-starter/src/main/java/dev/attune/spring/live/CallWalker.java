package dev.attune.spring.live;

import dev.attune.spring.live.MethodBody.Instruction;
import dev.attune.spring.live.MethodBody.Operation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.asm.Type;
import org.springframework.util.ReflectionUtils;

/** Follows the calls of one method through the application's classes, and collects what they access. Use it once. */
final class CallWalker {
    private static final Pattern REFLECTIVE_COPY = Pattern.compile(
            "copyProperties|convertValue|valueToTree|writeValueAs\\w+|toBean|beanToMap|(?i:toJson\\w*)");

    /**
     * @param dereferenced fields that are read only to reach a member of their value
     * @param calledTypes the internal names of the classes from whose methods it gets a result
     * @param exposed classes whose instances are passed to code that is not searched
     */
    record Accesses(
            Set<Field> reads,
            Set<Field> dereferenced,
            Set<Field> writes,
            Set<String> calledTypes,
            Set<Class<?>> exposed) {}

    private record Invocation(Class<?> receiver, String signature, boolean dereferenced) {}

    private final ApplicationClasses classes;
    private final Function<String, List<Class<?>>> implementations;
    private final Predicate<Class<?>> replaced;
    private final Set<Invocation> visited = new HashSet<>();
    private final Deque<Invocation> queue = new ArrayDeque<>();
    private final Accesses found =
            new Accesses(new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());

    /**
     * @param implementations returns the bean classes that a call on the type with this internal name may reach
     * @param replaced tests whether a refresh replaces the instance of a class, so that its callbacks keep the old instance
     */
    CallWalker(
            ApplicationClasses classes,
            Function<String, List<Class<?>>> implementations,
            Predicate<Class<?>> replaced) {
        this.classes = classes;
        this.implementations = implementations;
        this.replaced = replaced;
    }

    Accesses walk(Class<?> type, String signature) {
        enqueue(type, signature, false);
        while (!queue.isEmpty()) visit(queue.remove());
        return new Accesses(
                Set.copyOf(found.reads),
                Set.copyOf(found.dereferenced),
                Set.copyOf(found.writes),
                Set.copyOf(found.calledTypes),
                Set.copyOf(found.exposed));
    }

    private void enqueue(Class<?> type, String signature, boolean dereferenced) {
        Invocation invocation = new Invocation(type, signature, dereferenced);
        if (visited.add(invocation)) queue.add(invocation);
    }

    private void visit(Invocation invocation) {
        for (Class<?> type : ApplicationClasses.listSupertypes(invocation.receiver)) {
            MethodBody body = classes.read(type).methods().get(invocation.signature);
            if (body == null) continue;
            for (Instruction each : body.instructions()) {
                if (each.logged) continue;
                if (each.isCall()) visitCall(invocation, type, each);
                else
                    visitField(
                            invocation,
                            type,
                            each,
                            invocation.dereferenced && body.instructions().size() == 1);
                if (each.isCall() && REFLECTIVE_COPY.matcher(each.name).matches()) exposeAll(invocation, body);
            }
            return;
        }
    }

    private void visitField(Invocation caller, Class<?> type, Instruction access, boolean inDereferencedGetter) {
        Field field = classes.find(access.owner)
                .map(owner -> ReflectionUtils.findField(owner, access.name))
                .orElse(null);
        if (field == null || field.isSynthetic()) return;
        if (access.operation == Operation.WRITE_STATIC && access.takesThis) found.exposed.add(caller.receiver);
        if (access.operation == Operation.WRITE || access.operation == Operation.WRITE_STATIC) found.writes.add(field);
        // A constructor sees the fields of its object before any value is injected.
        else if (!access.takesThis || !caller.signature.startsWith("<init>") || field.getDeclaringClass() != type)
            (access.dereferenced || inDereferencedGetter ? found.dereferenced : found.reads).add(field);
    }

    private void visitCall(Invocation caller, Class<?> type, Instruction call) {
        if (!call.callback.isEmpty() && !replaced.test(type) && servesRequests(call.callback, "")) return;
        String signature = call.name + call.descriptor;
        Optional<Class<?>> owner = classes.find(call.owner);
        owner.ifPresent(each -> enqueue(each, signature, call.dereferenced));
        if (call.operation == Operation.CALL_VIRTUAL) {
            if (!call.descriptor.endsWith(")V")) found.calledTypes.add(call.owner);
            implementations.apply(call.owner).forEach(each -> enqueue(each, signature, call.dereferenced));
        }
        boolean constructor = call.name.equals("<init>");
        if (constructor) owner.filter(each -> !each.isAssignableFrom(type)).ifPresent(this::visitCallbacks);
        // The implementation of such an interface is generated, as by MapStruct, and cannot be found.
        if (call.operation == Operation.CALL_VIRTUAL
                && implementations.apply(call.owner).isEmpty()) owner = owner.filter(each -> !each.isInterface());
        if (owner.isPresent() && !(constructor && replaced.test(type))) return;
        Type[] arguments = Type.getArgumentTypes(call.descriptor);
        if (call.takesThis && arguments.length > 0) found.exposed.add(caller.receiver);
        for (Type each : arguments) if (owner.isEmpty() || each.getClassName().equals(type.getName())) expose(each);
    }

    /** Whoever receives a new object may call the methods that it overrides. Those of a bean are searched with that bean. */
    private void visitCallbacks(Class<?> created) {
        if (implementations.apply(Type.getInternalName(created)).contains(created)) return;
        classes.read(created).methods().forEach((signature, body) -> {
            if (!signature.startsWith("<") && body.storesInInstance()) enqueue(created, signature, false);
        });
        for (Class<?> supertype : ApplicationClasses.listSupertypes(created)) {
            if (supertype == created || supertype == Record.class) continue;
            for (Method method : supertype.getDeclaredMethods()) {
                boolean inherited = classes.contains(supertype)
                        && !Modifier.isAbstract(method.getModifiers())
                        && !classes.read(created).methods().containsKey(StartupMethods.signatureOf(method));
                if (!inherited && !servesRequests(supertype.getName(), method.getName()))
                    enqueue(created, StartupMethods.signatureOf(method), false);
            }
        }
    }

    private boolean servesRequests(String type, String method) {
        return classes.find(type).isEmpty() && StartupMethods.servesRequests(type, method);
    }

    /** The parameter of a reflective copy is an {@code Object}, so it can be any object that the method has. */
    private void exposeAll(Invocation invocation, MethodBody body) {
        found.exposed.add(invocation.receiver);
        body.instructions().stream().filter(each -> !each.dereferenced).forEach(each -> expose(each.resultType()));
        for (Type each : Type.getArgumentTypes(invocation.signature.substring(invocation.signature.indexOf('('))))
            expose(each);
    }

    private void expose(Type type) {
        if (type.getSort() == Type.OBJECT) classes.find(type.getInternalName()).ifPresent(found.exposed::add);
    }
}
