package dev.attune.spring.dryrun;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.asm.Label;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/** Interprets one call of a method. Not thread-safe. */
@SuppressWarnings("ReferenceEquality")
final class MethodInterpreter {
    private final CallDispatcher calls;
    private final SimulatedHeap heap;
    private final MethodCode code;
    private final OperandStack stack = new OperandStack();
    private final Object[] locals;
    private final Set<Integer> guessedBranches = new HashSet<>();
    private int next;

    /** @param arguments begin with the receiver, if there is one */
    MethodInterpreter(CallDispatcher calls, MethodCode code, String descriptor, List<Object> arguments) {
        this.calls = calls;
        this.heap = calls.heap();
        this.code = code;
        this.locals = new Object[code.localCount];
        Type[] types = Type.getArgumentTypes(descriptor);
        int receivers = arguments.size() - types.length;
        for (int i = 0, slot = 0; i < arguments.size(); i++) {
            locals[slot] = arguments.get(i);
            slot += i < receivers ? 1 : types[i - receivers].getSize();
        }
    }

    Object run() {
        while (true) {
            calls.countStep();
            int position = next++;
            MethodCode.Instruction instruction = code.instructions.get(position);
            int opcode = instruction.opcode();
            if (opcode == Opcodes.RETURN) return SpecialValue.NULL;
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN) return stack.pop();
            try {
                execute(opcode, instruction.operand());
            } catch (SimulatedException thrown) {
                jump(code.handlers.stream()
                        .filter(each ->
                                code.positionOf(each.start()) <= position && position < code.positionOf(each.end()))
                        .filter(each -> load(each.type()).isAssignableFrom(thrown.type()))
                        .findFirst()
                        .orElseThrow(() -> thrown)
                        .target());
                stack.clear();
                stack.push(thrown);
            }
        }
    }

    /** Returns the values that the rest of the method can use. */
    Stream<Object> listLiveValues() {
        return Stream.concat(Arrays.stream(locals).filter(Objects::nonNull), stack.values().stream());
    }

    /** The JVM numbers related instructions consecutively. */
    private void execute(int opcode, Object operand) {
        if (opcode == Opcodes.LDC) pushConstant(operand);
        else if (opcode <= Opcodes.ALOAD) stack.push(locals[(int) operand], sizeOf(opcode - Opcodes.ILOAD));
        else if (opcode <= Opcodes.SALOAD) readElement(sizeOf(opcode - Opcodes.IALOAD));
        else if (opcode <= Opcodes.ASTORE) locals[(int) operand] = stack.pop(sizeOf(opcode - Opcodes.ISTORE));
        else if (opcode <= Opcodes.SASTORE) writeElement(stack.pop(sizeOf(opcode - Opcodes.IASTORE)));
        else if (opcode <= Opcodes.SWAP) stack.rearrange(opcode);
        else if (operand instanceof MethodCode.Increment increment) increment(increment);
        else if (opcode <= Opcodes.DCMPG) NumericInstructions.execute(opcode, stack, heap);
        else if (operand instanceof Label target) next = isTaken(opcode) ? code.positionOf(target) : next;
        else if (operand instanceof MethodCode.JumpTable table) select(table);
        else if (opcode <= Opcodes.PUTFIELD) accessField(opcode, (MethodCode.MemberRef) operand);
        else if (operand instanceof MethodCode.MemberRef method) call(opcode, method);
        else if (operand instanceof MethodCode.DynamicCall call)
            stack.push(new DynamicCalls(calls, code.owner).call(call, stack.popArguments(call.descriptor(), false)));
        else if (opcode == Opcodes.NEW) stack.push(new SimulatedObject(load((String) operand)));
        else executeOnValue(opcode, operand, stack.pop());
    }

    private void executeOnValue(int opcode, Object operand, Object value) {
        if (!SimulatedObject.hasKnownType(value) && (opcode == Opcodes.ARRAYLENGTH || opcode == Opcodes.INSTANCEOF)) {
            heap.escape(value);
            stack.push(SpecialValue.UNKNOWN);
            return;
        }
        switch (opcode) {
            case Opcodes.ANEWARRAY -> stack.push(heap.createArray(load((String) operand), value));
            case Opcodes.ARRAYLENGTH -> stack.push(Array.getLength(SimulatedHeap.dereference(value)));
            case Opcodes.ATHROW ->
                throw value instanceof SimulatedException thrown ? thrown : new UndecidableException();
            case Opcodes.CHECKCAST -> stack.push(value);
            case Opcodes.INSTANCEOF ->
                stack.push(ValueTypes.fromReal(
                        value != SpecialValue.NULL
                                && load((String) operand).isAssignableFrom(SimulatedHeap.typeOf(value)),
                        boolean.class));
            case Opcodes.MONITORENTER, Opcodes.MONITOREXIT -> {}
            default -> throw new UndecidableException();
        }
    }

    /** The variants of an instruction are in the order int, long, float, double, and then the other types. */
    private static int sizeOf(int variant) {
        return variant == 1 || variant == 3 ? 2 : 1;
    }

    private Class<?> load(String name) {
        return code.loadClass(name);
    }

    private void pushConstant(Object constant) {
        Object value = constant instanceof Type type ? load(type.getInternalName()) : constant;
        if (!ValueTypes.isImmutable(value)) throw new UndecidableException();
        stack.push(value, value instanceof Long || value instanceof Double ? 2 : 1);
    }

    private void readElement(int size) {
        Object index = stack.pop();
        stack.push(heap.readElement(stack.pop(), index), size);
    }

    private void writeElement(Object value) {
        Object index = stack.pop();
        heap.writeElement(stack.pop(), index, value);
    }

    private void increment(MethodCode.Increment increment) {
        if (locals[increment.variable()] instanceof Integer value)
            locals[increment.variable()] = value + increment.amount();
    }

    private void jump(Label target) {
        next = code.positionOf(target);
    }

    private void select(MethodCode.JumpTable table) {
        if (!(stack.pop() instanceof Integer key)) throw new UndecidableException();
        jump(table.cases().getOrDefault(key, table.fallback()));
    }

    private boolean isTaken(int opcode) {
        if (opcode == Opcodes.GOTO) return true;
        Object right = opcode <= Opcodes.IFLE
                ? Integer.valueOf(0)
                : opcode >= Opcodes.IFNULL ? SpecialValue.NULL : stack.pop();
        Object left = stack.pop();
        if (left == SpecialValue.UNKNOWN || right == SpecialValue.UNKNOWN) {
            heap.trace.record(heap.destination, List.of(ValueTypes.describe(left), ValueTypes.describe(right)));
            // A loop with an unknown condition has no end.
            if (!guessedBranches.add(next)) throw new UndecidableException();
            return calls.guessBranch(code.owner);
        }
        return switch (opcode) {
            case Opcodes.IFEQ, Opcodes.IF_ICMPEQ -> (int) left == (int) right;
            case Opcodes.IFNE, Opcodes.IF_ICMPNE -> (int) left != (int) right;
            case Opcodes.IFLT, Opcodes.IF_ICMPLT -> (int) left < (int) right;
            case Opcodes.IFGE, Opcodes.IF_ICMPGE -> (int) left >= (int) right;
            case Opcodes.IFGT, Opcodes.IF_ICMPGT -> (int) left > (int) right;
            case Opcodes.IFLE, Opcodes.IF_ICMPLE -> (int) left <= (int) right;
            case Opcodes.IFNULL, Opcodes.IF_ACMPEQ -> isSame(left, right);
            case Opcodes.IFNONNULL, Opcodes.IF_ACMPNE -> !isSame(left, right);
            default -> throw new UndecidableException();
        };
    }

    private static boolean isSame(Object left, Object right) {
        // Equal literals are one object in a real run.
        if (left != right && left instanceof String text && text.equals(right)) throw new UndecidableException();
        if (right != SpecialValue.NULL && (SimulatedObject.isStandIn(left) || SimulatedObject.isStandIn(right)))
            throw new UndecidableException();
        return left == right;
    }

    private void accessField(int opcode, MethodCode.MemberRef reference) {
        Field field = code.findField(reference);
        int size = Type.getType(reference.descriptor()).getSize();
        switch (opcode) {
            case Opcodes.GETSTATIC -> stack.push(heap.readStatic(field), size);
            case Opcodes.PUTSTATIC -> heap.writeStatic(field, stack.pop(size));
            case Opcodes.GETFIELD -> stack.push(heap.readField(stack.pop(), field), size);
            default -> {
                Object value = stack.pop(size);
                heap.writeField(stack.pop(), field, value);
            }
        }
    }

    private void call(int opcode, MethodCode.MemberRef method) {
        List<Object> arguments = stack.popArguments(method.descriptor(), opcode != Opcodes.INVOKESTATIC);
        Class<?> owner = load(method.owner());
        Object result = Objects.requireNonNullElseGet(
                new ClassPathModel(code.owner).call(owner, method.name(), arguments),
                () -> calls.call(opcode, owner, method, arguments));
        // The constructor of a value type or an exception replaces the simulated object.
        if (method.name().equals("<init>")) stack.replaceAll(each -> each == arguments.get(0) ? result : each);
        else stack.push(result, Type.getReturnType(method.descriptor()).getSize());
    }
}
