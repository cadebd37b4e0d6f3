package dev.attune.spring.dryrun;

import java.util.List;
import org.springframework.asm.Opcodes;

/** Executes the arithmetic, conversion and comparison instructions. An unknown operand gives an unknown result. */
final class NumericInstructions {
    // The operand and result types of the opcodes from IADD to DCMPG, in order. IINC is not executed here.
    private static final List<String> SIGNATURES =
            List.of(("III JJJ FFF DDD ".repeat(5) + "II JJ FF DD " + "III JIJ ".repeat(3) + "III JJJ ".repeat(3)
                            + "- IJ IF ID JI JF JD FI FJ FD DI DJ DF IB IC IS JJI FFI FFI DDI DDI")
                    .split(" ", -1));

    private NumericInstructions() {}

    static void execute(int opcode, OperandStack stack, SimulatedHeap heap) {
        String types = SIGNATURES.get(opcode - Opcodes.IADD);
        char result = types.charAt(types.length() - 1);
        Object right = types.length() == 3 ? stack.pop(sizeOf(types.charAt(1))) : Integer.valueOf(0);
        Object left = stack.pop(sizeOf(types.charAt(0)));
        if (!(left instanceof Number a) || !(right instanceof Number b)) {
            heap.escapeAll(List.of(left, right));
            stack.push(SpecialValue.UNKNOWN, sizeOf(result));
        } else if (a instanceof Float || a instanceof Double)
            stack.push(convert(computeFloating(opcode, a.doubleValue(), b.doubleValue()), result), sizeOf(result));
        else stack.push(convert(computeIntegral(opcode, a.longValue(), b.longValue()), result), sizeOf(result));
    }

    private static int sizeOf(char type) {
        return type == 'J' || type == 'D' ? 2 : 1;
    }

    private static long computeIntegral(int opcode, long a, long b) {
        if (opcode >= Opcodes.IDIV && opcode <= Opcodes.LREM && b == 0)
            throw new SimulatedException(ArithmeticException.class, "/ by zero");
        return switch (opcode) {
            case Opcodes.IADD, Opcodes.LADD -> a + b;
            case Opcodes.ISUB, Opcodes.LSUB -> a - b;
            case Opcodes.IMUL, Opcodes.LMUL -> a * b;
            case Opcodes.IDIV, Opcodes.LDIV -> a / b;
            case Opcodes.IREM, Opcodes.LREM -> a % b;
            case Opcodes.INEG, Opcodes.LNEG -> -a;
            case Opcodes.ISHL -> a << (b & 31);
            case Opcodes.LSHL -> a << b;
            case Opcodes.ISHR -> a >> (b & 31);
            case Opcodes.LSHR -> a >> b;
            case Opcodes.IUSHR -> (a & 0xFFFFFFFFL) >>> (b & 31);
            case Opcodes.LUSHR -> a >>> b;
            case Opcodes.IAND, Opcodes.LAND -> a & b;
            case Opcodes.IOR, Opcodes.LOR -> a | b;
            case Opcodes.IXOR, Opcodes.LXOR -> a ^ b;
            case Opcodes.LCMP -> Long.compare(a, b);
            default -> a;
        };
    }

    private static double computeFloating(int opcode, double a, double b) {
        return switch (opcode) {
            case Opcodes.FADD, Opcodes.DADD -> a + b;
            case Opcodes.FSUB, Opcodes.DSUB -> a - b;
            case Opcodes.FMUL, Opcodes.DMUL -> a * b;
            case Opcodes.FDIV, Opcodes.DDIV -> a / b;
            case Opcodes.FREM, Opcodes.DREM -> a % b;
            case Opcodes.FNEG, Opcodes.DNEG -> -a;
            case Opcodes.FCMPL, Opcodes.DCMPL -> a > b ? 1 : a == b ? 0 : -1;
            case Opcodes.FCMPG, Opcodes.DCMPG -> a < b ? -1 : a == b ? 0 : 1;
            default -> a;
        };
    }

    /** Converts a number to the type with this descriptor, as it is represented on the stack. */
    static Object convert(Number value, char type) {
        return switch (type) {
            case 'J' -> value.longValue();
            case 'F' -> value.floatValue();
            case 'D' -> value.doubleValue();
            case 'B' -> (int) value.byteValue();
            case 'C' -> (int) (char) value.intValue();
            case 'S' -> (int) value.shortValue();
            default -> value.intValue();
        };
    }
}
