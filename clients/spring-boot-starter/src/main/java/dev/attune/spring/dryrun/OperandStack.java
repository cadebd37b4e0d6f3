package dev.attune.spring.dryrun;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/** The operand stack of an interpreted method. As in the JVM, a long or double takes two slots. Not thread-safe. */
final class OperandStack {
    private final List<Object> slots = new ArrayList<>();

    void push(Object value) {
        slots.add(value);
    }

    void push(Object value, int size) {
        for (int i = 0; i < size; i++) push(value);
    }

    Object pop() {
        return slots.remove(slots.size() - 1);
    }

    Object pop(int size) {
        if (size == 2) pop();
        return pop();
    }

    /** Removes the arguments of a call and returns them in order, beginning with the receiver if there is one. */
    List<Object> popArguments(String descriptor, boolean withReceiver) {
        Type[] types = Type.getArgumentTypes(descriptor);
        List<Object> arguments = new ArrayList<>();
        for (int i = types.length - 1; i >= 0; i--) arguments.add(0, pop(types[i].getSize()));
        if (withReceiver) arguments.add(0, pop());
        return arguments;
    }

    /** Executes an instruction from {@code POP} to {@code SWAP}. */
    void rearrange(int opcode) {
        int top = slots.size();
        switch (opcode) {
            case Opcodes.POP -> pop();
            case Opcodes.POP2 -> pop(2);
            case Opcodes.SWAP -> Collections.swap(slots, top - 1, top - 2);
            default -> {
                int copied = opcode < Opcodes.DUP2 ? 1 : 2;
                int skipped = (opcode - Opcodes.DUP) % 3;
                slots.addAll(top - copied - skipped, List.copyOf(slots.subList(top - copied, top)));
            }
        }
    }

    void replaceAll(UnaryOperator<Object> replacement) {
        slots.replaceAll(replacement);
    }

    void clear() {
        slots.clear();
    }

    List<Object> values() {
        return slots;
    }
}
