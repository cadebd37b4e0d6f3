package dev.attune.spring.live;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/** Collects the field accesses and calls in the bytecode of one method. Not thread-safe. */
final class MethodBody extends MethodVisitor {
    private static final Pattern CACHE_TYPE = Pattern.compile(".*(Map|Cache|AtomicReference);");
    private static final Pattern CACHE_WRITE = Pattern.compile("put\\w*|compute\\w*|set|compareAndSet");

    /** The kind of an instruction. */
    enum Operation {
        READ,
        READ_STATIC,
        WRITE,
        WRITE_STATIC,
        CALL,
        CALL_VIRTUAL
    }

    /** An instruction that refers to a member. Class names are in the JVM's internal form. */
    static final class Instruction {
        final Operation operation;
        final String owner;
        final String name;
        final String descriptor;
        /** For a lambda or a method reference, its interface. Otherwise empty. */
        String callback = "";
        /** Whether the last argument, or the stored value, is {@code this}. */
        boolean takesThis;
        /** Whether the stored value is a sum or a difference, as that of a counter is. */
        boolean takesSum;
        /** Whether the result is only used to reach a member, as that of {@code a()} in {@code a().b()}. */
        boolean dereferenced;
        /** Whether the instruction only computes an argument of a log statement. */
        boolean logged;

        Instruction(Operation operation, String owner, String name, String descriptor) {
            this.operation = operation;
            this.owner = owner.intern();
            this.name = name.intern();
            this.descriptor = descriptor.intern();
        }

        boolean isCall() {
            return operation == Operation.CALL || operation == Operation.CALL_VIRTUAL;
        }

        Type resultType() {
            return isCall() ? Type.getReturnType(descriptor) : Type.getType(descriptor);
        }
    }

    private final String owner;
    private final boolean hasThis;
    private final List<Instruction> instructions = new ArrayList<>();
    private final Set<Label> labels = new HashSet<>();
    private boolean hasLoop;
    private boolean afterThis;
    private boolean afterSum;
    // The instruction whose result is on top of the stack, if that is known.
    private @Nullable Instruction previous;
    private int logStart = -1;

    MethodBody(String owner, boolean hasThis) {
        super(SpringAsmInfo.ASM_VERSION);
        this.owner = owner;
        this.hasThis = hasThis;
    }

    boolean hasLoop() {
        return hasLoop;
    }

    List<Instruction> instructions() {
        return instructions;
    }

    /** Returns whether the method stores a value in a static field of its class, or in a cache there. */
    boolean storesInClass() {
        return stores(Operation.READ_STATIC, Operation.WRITE_STATIC)
                || (!hasThis && instructions.stream().anyMatch(each -> each.operation == Operation.WRITE_STATIC));
    }

    /** Returns whether the method stores a value in an instance field of its class, or in a cache there. */
    boolean storesInInstance() {
        return stores(Operation.READ, Operation.WRITE);
    }

    private boolean stores(Operation read, Operation write) {
        boolean hasCache = false;
        boolean afterOwnField = false;
        boolean checkedEmpty = false;
        for (Instruction each : instructions) {
            boolean own = each.owner.equals(owner);
            if (own && each.operation == write && !each.takesSum) return true;
            if (hasCache && each.isCall() && (CACHE_WRITE.matcher(each.name).matches() || each.owner.endsWith("Cache")))
                return true;
            // A collection that is filled without this check is a log or a queue.
            checkedEmpty |= afterOwnField && each.name.equals("isEmpty");
            if (checkedEmpty && (each.name.equals("add") || each.name.equals("addAll"))) return true;
            afterOwnField = own && each.operation == read && !each.descriptor.endsWith("/String;");
            hasCache |= afterOwnField && CACHE_TYPE.matcher(each.descriptor).matches();
        }
        return false;
    }

    private Instruction add(Operation operation, String type, String name, String descriptor) {
        Instruction added = new Instruction(operation, type, name, descriptor);
        added.takesThis = afterThis;
        added.takesSum = afterSum;
        if (previous != null
                && (operation == Operation.READ
                        || (operation == Operation.CALL_VIRTUAL && descriptor.startsWith("()"))))
            previous.dereferenced = true;
        instructions.add(added);
        skip(false);
        previous = added;
        return added;
    }

    private void skip(boolean endsExpression) {
        afterThis = false;
        afterSum = false;
        previous = null;
        if (endsExpression) logStart = -1;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        skip(opcode >= Opcodes.ISTORE);
        afterThis = opcode == Opcodes.ALOAD && variable == 0 && hasThis;
    }

    @Override
    public void visitInsn(int opcode) {
        skip(opcode == Opcodes.POP || opcode >= Opcodes.IRETURN);
        afterSum = opcode >= Opcodes.IADD && opcode <= Opcodes.DSUB;
    }

    @Override
    public void visitLabel(Label label) {
        labels.add(label);
    }

    @Override
    public void visitEnd() {
        labels.clear();
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        hasLoop |= labels.contains(label);
        skip(true);
    }

    @Override
    public void visitLdcInsn(Object value) {
        skip(false);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode != Opcodes.CHECKCAST) skip(false);
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
            add(opcode == Opcodes.PUTFIELD ? Operation.WRITE : Operation.WRITE_STATIC, type, name, descriptor);
            skip(true);
            return;
        }
        add(opcode == Opcodes.GETFIELD ? Operation.READ : Operation.READ_STATIC, type, name, descriptor);
        if (isLogger(Type.getType(descriptor).getInternalName())) logStart = instructions.size();
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean onInterface) {
        boolean virtual = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
        add(virtual ? Operation.CALL_VIRTUAL : Operation.CALL, type, name, descriptor);
        if (!descriptor.endsWith(")V") || type.equals("java/lang/StringBuilder")) return;
        if (logStart >= 0 && isLogger(type) && !name.startsWith("set")) {
            List<Instruction> statement = instructions.subList(logStart, instructions.size());
            if (statement.stream().allMatch(MethodBody::onlyFormats)) statement.forEach(each -> each.logged = true);
        }
        skip(true);
    }

    private static boolean isLogger(String type) {
        return type.endsWith("/Logger") || type.endsWith("/Log");
    }

    private static boolean onlyFormats(Instruction each) {
        return !each.isCall()
                || isLogger(each.owner)
                || List.of("append", "valueOf", "toString", "<init>").contains(each.name)
                || (each.descriptor.startsWith("()") && (each.name.startsWith("get") || each.name.startsWith("is")));
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        skip(false);
        for (Object each : arguments) {
            if (!(each instanceof Handle target) || target.getTag() < Opcodes.H_INVOKEVIRTUAL) continue;
            boolean virtual =
                    target.getTag() == Opcodes.H_INVOKEVIRTUAL || target.getTag() == Opcodes.H_INVOKEINTERFACE;
            Instruction lambda = add(
                    virtual ? Operation.CALL_VIRTUAL : Operation.CALL,
                    target.getOwner(),
                    target.getName(),
                    target.getDesc());
            lambda.callback = Type.getReturnType(descriptor).getClassName();
            skip(false);
        }
    }
}
