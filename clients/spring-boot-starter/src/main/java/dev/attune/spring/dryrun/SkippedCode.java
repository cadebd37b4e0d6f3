package dev.attune.spring.dryrun;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.asm.Handle;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/** Summarizes what a skipped method may do, together with the application's methods that it calls. Immutable after construction. */
final class SkippedCode {
    private static final int METHODS_MAX = 200;
    private static final Pattern LIBRARIES =
            Pattern.compile("(java|javax|jakarta|jdk|sun|kotlin|org/springframework)/.*");

    /** The names of the fields that it writes and of the methods that it calls. */
    final Set<String> members = new HashSet<>();

    /** Its string and class literals. */
    final Set<Object> literals = new LinkedHashSet<>();

    private final Set<MethodCode> visited = new HashSet<>();

    SkippedCode(MethodCode code) {
        if (!LIBRARIES.matcher(Type.getInternalName(code.owner)).matches()) visit(code);
    }

    private void visit(MethodCode code) {
        if (visited.size() == METHODS_MAX || !visited.add(code)) return;
        for (MethodCode.Instruction each : code.instructions) {
            try {
                Object operand = each.operand();
                if (operand instanceof Type type) literals.add(code.loadClass(type.getInternalName()));
                else if (each.opcode() == Opcodes.LDC && operand instanceof String) literals.add(operand);
                else if (operand instanceof MethodCode.MemberRef member && each.opcode() >= Opcodes.PUTFIELD)
                    follow(code, member.owner(), member.name(), member.descriptor());
                else if (operand instanceof MethodCode.DynamicCall call
                        && call.name().equals("metafactory")
                        && call.constants().get(1) instanceof Handle body)
                    follow(code, body.getOwner(), body.getName(), body.getDesc());
            } catch (RuntimeException | LinkageError unreadable) {
                // An abstract method or a missing class has no code to summarize.
            }
        }
    }

    /** Classes that share the first two package names belong to one application or library. */
    private void follow(MethodCode caller, String owner, String name, String descriptor) {
        members.add(name);
        String root = Arrays.stream(caller.owner.getPackageName().split("\\.", -1))
                .limit(2)
                .collect(Collectors.joining("/"));
        if (!descriptor.startsWith("(")
                || !owner.startsWith(root)
                || LIBRARIES.matcher(owner).matches()) return;
        Class<?> type = caller.loadClass(owner);
        visit(BytecodeCache.findCalled(type, type, name + descriptor));
    }
}
