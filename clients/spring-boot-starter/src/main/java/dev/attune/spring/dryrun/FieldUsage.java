package dev.attune.spring.dryrun;

import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/** The fields of {@code this} that a method can reach, directly or through other methods of the same object. Not thread-safe. */
final class FieldUsage {
    final Set<Field> read = new LinkedHashSet<>();
    final Set<Field> written = new LinkedHashSet<>();
    private final Set<MethodCode> visited = new HashSet<>();
    private final Class<?> type;

    private FieldUsage(Class<?> type) {
        this.type = type;
    }

    /** Returns nothing if the method may pass {@code this} to other code. */
    static Optional<FieldUsage> find(Class<?> type, MethodCode code) {
        try {
            FieldUsage usage = new FieldUsage(type);
            usage.visit(code);
            return Optional.of(usage);
        } catch (RuntimeException | LinkageError undecidable) {
            return Optional.empty();
        }
    }

    /** Each load of {@code this} must be matched by one use as a receiver. */
    private void visit(MethodCode code) {
        if (!visited.add(code)) return;
        String owner = Type.getInternalName(code.owner);
        int unmatched = 0;
        for (MethodCode.Instruction each : code.instructions) {
            int opcode = each.opcode();
            if (opcode == Opcodes.ALOAD && each.operand().equals(0)) unmatched++;
            if (!(each.operand() instanceof MethodCode.MemberRef member)
                    || !member.owner().equals(owner)
                    || opcode < Opcodes.GETFIELD
                    || opcode == Opcodes.INVOKESTATIC) continue;
            if (--unmatched < 0) throw new UndecidableException();
            if (opcode == Opcodes.GETFIELD) read.add(code.findField(member));
            else if (opcode == Opcodes.PUTFIELD) written.add(code.findField(member));
            else visit(BytecodeCache.findCalled(code.owner, type, member.name() + member.descriptor()));
        }
        if (unmatched != 0) throw new UndecidableException();
    }
}
