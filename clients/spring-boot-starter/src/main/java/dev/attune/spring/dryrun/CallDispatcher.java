package dev.attune.spring.dryrun;

import java.io.PrintStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Decides for each call whether it is interpreted, really runs, or is skipped. A skipped call is assumed to succeed: its result is unknown
 * and its arguments escape. Not thread-safe.
 */
@SuppressWarnings("ReferenceEquality")
final class CallDispatcher {
    private static final int DEPTH_MAX = 16;
    private static final int STEPS_MAX = 50_000;
    // One call into a library must not use up the steps of the checks that follow it.
    private static final int LIBRARY_STEPS_MAX = 2_000;
    private static final ClassNamePattern LOGGING =
            new ClassNamePattern("(org\\.slf4j|org\\.apache\\.(commons\\.)?logging|java\\.util\\.logging)\\..*");
    private static final ClassNamePattern PLATFORM = new ClassNamePattern(
            "(?!.*BuilderImpl)(jdk|sun|java\\.(io|nio|security|lang\\.(invoke|reflect)))\\..*|java\\.lang\\.(System|Runtime|Class)");

    private final SimulatedHeap heap = new SimulatedHeap(this::initialize);
    private final Set<Class<?>> beanClasses = new HashSet<>();
    private final BooleanSupplier guesses;
    CallModel model = CallModel.NONE;
    private boolean inLibrary;
    private int depth;
    private int steps;
    private int stepLimit = STEPS_MAX;

    /** @param guesses decides whether a branch on an unknown value is taken */
    CallDispatcher(BooleanSupplier guesses) {
        this.guesses = guesses;
    }

    SimulatedHeap heap() {
        return heap;
    }

    /** Runs a part with its own trace and limits. A part can start while another one waits for its result. */
    Object runPart(SimulationTrace trace, Supplier<Object> part) {
        SimulationTrace outerTrace = heap.trace;
        String outerDestination = heap.destination;
        boolean outerInLibrary = inLibrary;
        int outerDepth = depth;
        int outerSteps = steps;
        int outerLimit = stepLimit;
        heap.trace = trace;
        heap.destination = "code that is not simulated";
        inLibrary = false;
        depth = 0;
        steps = 0;
        stepLimit = STEPS_MAX;
        try {
            return part.get();
        } catch (SimulatedException thrown) {
            if (trace.failure == null) trace.failure = thrown.getMessage();
            return SpecialValue.UNKNOWN;
        } finally {
            trace.steps += steps;
            heap.trace = outerTrace;
            heap.destination = outerDestination;
            inLibrary = outerInLibrary;
            depth = outerDepth;
            steps = outerSteps;
            stepLimit = outerLimit;
        }
    }

    /** Records that a method may run without being interpreted. */
    void markSkipped(MethodCode code) {
        SkippedCode summary = code.summarize();
        heap.markSkipped(summary.members);
        model.skip(summary.members, summary.literals);
    }

    void countStep() {
        if (++steps > stepLimit) throw new UndecidableException();
    }

    /** Only the classes that Spring calls get both sides of a branch explored. Libraries have too many paths. */
    boolean guessBranch(Class<?> owner) {
        if (!beanClasses.contains(owner)) throw new UndecidableException();
        heap.trace.unknownBranch = true;
        return guesses.getAsBoolean();
    }

    /** Returns the result, or the new object for a constructor. The arguments begin with the receiver, if there is one. */
    Object call(int opcode, Class<?> owner, MethodCode.MemberRef target, List<Object> arguments) {
        Object receiver = opcode == Opcodes.INVOKESTATIC ? owner : SimulatedHeap.dereference(arguments.get(0));
        boolean constructor = target.name().equals("<init>");
        if (constructor && owner == Object.class) return receiver;
        if (constructor && Throwable.class.isAssignableFrom(owner))
            return new SimulatedException(owner, findMessage(arguments));
        if (LOGGING.matches(owner))
            return target.name().matches("is\\w+Enabled") ? Integer.valueOf(0) : SpecialValue.UNKNOWN;
        if (target.name().equals("getClass")
                || (owner == PrintStream.class && target.name().matches("print(ln)?"))) return SpecialValue.UNKNOWN;

        boolean real = ValueTypes.isRunnable(owner, target.name())
                && (constructor ? SimulatedHeap.typeOf(receiver) == owner : !(receiver instanceof SimulatedObject));
        String outerDestination = heap.destination;
        if (!inLibrary) heap.destination = describe(owner, target.name());
        try {
            Object modeled = receiver instanceof SimulatedObject object && object.standIn != null
                    ? object.standIn.methods().call(owner, target.name(), arguments)
                    : null;
            if (receiver instanceof SimulatedObject proxy && proxy.advice != null)
                modeled = proxy.advice.invoke(findMethod(owner, target), arguments.subList(1, arguments.size()));
            if (modeled == null) modeled = model.call(owner, target.name(), arguments);
            if (modeled != null) return modeled;
            if (real) return RealCalls.call(heap, owner, target, arguments);
            Object result = interpret(resolve(opcode, owner, target, receiver), target.descriptor(), arguments);
            return constructor ? receiver : result;
        } catch (SimulatedException thrown) {
            throw thrown;
        } catch (RuntimeException | LinkageError undecidable) {
            heap.escapeAll(arguments);
            return constructor && !real ? receiver : SpecialValue.UNKNOWN;
        } finally {
            heap.destination = outerDestination;
        }
    }

    /** Names a method as it appears in source code. */
    private static String describe(Class<?> owner, String method) {
        String type = owner.isAnonymousClass() ? ClassUtils.getShortName(owner) : owner.getSimpleName();
        if (method.equals("<init>")) return "new " + type;
        if (!method.contains("lambda$")) return type + "." + method;
        String enclosing = method.replaceAll("^lambda\\$|\\$.*", "");
        return "a lambda in " + type + (enclosing.matches("new|static|null") ? "" : "." + enclosing);
    }

    private static Method findMethod(Class<?> owner, MethodCode.MemberRef target) {
        Class<?>[] parameters = MethodType.fromMethodDescriptorString(target.descriptor(), owner.getClassLoader())
                .parameterArray();
        return Optional.ofNullable(ReflectionUtils.findMethod(owner, target.name(), parameters))
                .orElseThrow(UndecidableException::new);
    }

    private static @Nullable String findMessage(List<Object> arguments) {
        for (Object each : arguments) {
            if (each instanceof String text) return text;
            if (each instanceof SimulatedException cause) return cause.getMessage();
        }
        return null;
    }

    private MethodCode resolve(int opcode, Class<?> owner, MethodCode.MemberRef target, Object receiver) {
        boolean interpretable = opcode == Opcodes.INVOKESTATIC
                ? !ValueTypes.isRunnable(owner, "")
                : receiver instanceof SimulatedObject
                        || (receiver instanceof Enum<?> && receiver != SpecialValue.UNKNOWN);
        if (!interpretable || SimulatedObject.isStandIn(receiver) || PLATFORM.matches(owner))
            throw new UndecidableException();
        boolean virtual = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
        String signature = target.name() + target.descriptor();
        MethodCode code = BytecodeCache.findCalled(owner, virtual ? SimulatedHeap.typeOf(receiver) : owner, signature);
        // Spring intercepts such a call, and returns a bean that other code has worked on.
        if (code.isBeanMethod && depth > 0) throw new UndecidableException();
        if (depth == 0) beanClasses.add(code.owner);
        return code;
    }

    private Object interpret(MethodCode code, String descriptor, List<Object> arguments) {
        if (depth == DEPTH_MAX) throw new UndecidableException();
        int outerLimit = stepLimit;
        if (!beanClasses.contains(code.owner)) stepLimit = Math.min(stepLimit, steps + LIBRARY_STEPS_MAX);
        MethodInterpreter interpreter = new MethodInterpreter(this, code, descriptor, arguments);
        boolean outerInLibrary = inLibrary;
        inLibrary |= !beanClasses.contains(code.owner);
        depth++;
        try {
            return interpreter.run();
        } catch (SimulatedException thrown) {
            throw thrown;
        } catch (RuntimeException | LinkageError undecidable) {
            markSkipped(code);
            int receivers = arguments.size() - Type.getArgumentTypes(descriptor).length;
            if (receivers > 0) heap.escapeReceiver(arguments.get(0), code);
            heap.escapeAll(Stream.concat(
                            arguments.stream().skip(receivers),
                            interpreter.listLiveValues().filter(each -> receivers == 0 || each != arguments.get(0)))
                    .toList());
            return SpecialValue.UNKNOWN;
        } finally {
            inLibrary = outerInLibrary;
            depth--;
            stepLimit = outerLimit;
        }
    }

    private void initialize(Class<?> type) {
        if (PLATFORM.matches(type)) return;
        Object result;
        try {
            result = runPart(new SimulationTrace(), () -> BytecodeCache.findDeclared(type, "<clinit>()V")
                    .map(code -> interpret(code, "()V", List.of()))
                    .orElse(SpecialValue.NULL));
        } catch (RuntimeException | LinkageError unreadable) {
            return;
        }
        // The remaining constants are unknown, and so is a half-filled switch table.
        if (result == SpecialValue.UNKNOWN && type.isSynthetic())
            for (Field each : type.getDeclaredFields()) heap.escape(heap.readStatic(each));
    }
}
