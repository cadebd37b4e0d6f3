package dev.attune.spring.dryrun;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ReflectionUtils;

/** The instructions and exception handlers of one method, as a class reader reports them. */
final class MethodCode extends MethodVisitor {
    final Class<?> owner;
    final List<Instruction> instructions = new ArrayList<>();
    final List<CatchBlock> handlers = new ArrayList<>();
    private final Map<Label, Integer> positions = new HashMap<>();
    private final Map<String, Class<?>> classes = new ConcurrentHashMap<>();
    private final Map<MemberRef, Field> fields = new ConcurrentHashMap<>();
    private volatile @Nullable SkippedCode summary;
    final boolean isPrivate;
    boolean isBeanMethod;
    int localCount;

    /** @param operand a variable index, constant, type name or label, or one of the records below */
    record Instruction(int opcode, Object operand) {}

    record MemberRef(String owner, String name, String descriptor) {}

    record Increment(int variable, int amount) {}

    record JumpTable(Map<Integer, Label> cases, Label fallback) {}

    record DynamicCall(String name, String descriptor, List<Object> constants) {}

    record CatchBlock(Label start, Label end, Label target, String type) {}

    MethodCode(Class<?> owner, int access) {
        super(SpringAsmInfo.ASM_VERSION);
        this.owner = owner;
        this.isPrivate = Modifier.isPrivate(access);
    }

    SkippedCode summarize() {
        SkippedCode known = summary;
        if (known == null) {
            known = new SkippedCode(this);
            summary = known;
        }
        return known;
    }

    Class<?> loadClass(String name) {
        return classes.computeIfAbsent(name, key -> BytecodeCache.load(owner, name));
    }

    Field findField(MemberRef reference) {
        return fields.computeIfAbsent(
                reference, key -> Optional.ofNullable(ReflectionUtils.findField(loadClass(key.owner()), key.name()))
                        .orElseThrow(UndecidableException::new));
    }

    int positionOf(Label label) {
        return Objects.requireNonNull(positions.get(label));
    }

    private void add(int opcode, Object operand) {
        instructions.add(new Instruction(opcode, operand));
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        isBeanMethod |= descriptor.equals("Lorg/springframework/context/annotation/Bean;");
        return null;
    }

    @Override
    public void visitLabel(Label label) {
        positions.put(label, instructions.size());
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.NOP) return;
        if (opcode > Opcodes.DCONST_1) add(opcode, 0);
        else if (opcode >= Opcodes.DCONST_0) visitLdcInsn((double) (opcode - Opcodes.DCONST_0));
        else if (opcode >= Opcodes.FCONST_0) visitLdcInsn((float) (opcode - Opcodes.FCONST_0));
        else if (opcode >= Opcodes.LCONST_0) visitLdcInsn((long) opcode - Opcodes.LCONST_0);
        else if (opcode >= Opcodes.ICONST_M1) visitLdcInsn(opcode - Opcodes.ICONST_0);
        else visitLdcInsn(SpecialValue.NULL);
    }

    @Override
    public void visitLdcInsn(Object value) {
        add(Opcodes.LDC, value);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        if (opcode != Opcodes.NEWARRAY) visitLdcInsn(operand);
        else
            add(
                    Opcodes.ANEWARRAY,
                    List.of("boolean", "char", "float", "double", "byte", "short", "int", "long")
                            .get(operand - Opcodes.T_BOOLEAN));
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        add(opcode, variable);
    }

    @Override
    public void visitIincInsn(int variable, int amount) {
        add(Opcodes.IINC, new Increment(variable, amount));
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        add(opcode, type);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        for (int i = 0; i < dimensions; i++) visitInsn(Opcodes.POP);
        visitLdcInsn(SpecialValue.UNKNOWN);
    }

    @Override
    public void visitFieldInsn(int opcode, String holder, String name, String descriptor) {
        add(opcode, new MemberRef(holder, name, descriptor));
    }

    @Override
    public void visitMethodInsn(int opcode, String holder, String name, String descriptor, boolean onInterface) {
        add(opcode, new MemberRef(holder, name, descriptor));
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... constants) {
        add(Opcodes.INVOKEDYNAMIC, new DynamicCall(bootstrap.getName(), descriptor, List.of(constants)));
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        add(opcode, target);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label fallback, Label... labels) {
        visitLookupSwitchInsn(fallback, IntStream.rangeClosed(min, max).toArray(), labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label fallback, int[] keys, Label[] labels) {
        Map<Integer, Label> cases = new HashMap<>();
        for (int i = 0; i < keys.length; i++) cases.put(keys[i], labels[i]);
        add(Opcodes.LOOKUPSWITCH, new JumpTable(cases, fallback));
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label target, @Nullable String type) {
        handlers.add(new CatchBlock(start, end, target, type == null ? "java/lang/Throwable" : type));
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        localCount = locals;
    }
}
