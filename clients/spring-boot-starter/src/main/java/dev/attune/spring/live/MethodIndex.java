package dev.attune.spring.live;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/** The fields that each method of a class reads, and the methods that it calls, from its bytecode. Includes superclasses. Immutable. */
final class MethodIndex {
    private static final Log LOG = LogFactory.getLog(MethodIndex.class);

    private final Set<String> classNames = new HashSet<>();
    private final Map<String, Body> bodies = new HashMap<>();

    /** A field by its name, or a method by its name and descriptor. */
    record Reference(String owner, String name) {}

    /**
     * @param calls includes lambdas and method references
     * @param handovers the objects that the method passes on
     */
    record Body(
            Set<Reference> fields,
            Set<Reference> writes,
            Set<Reference> staticWrites,
            Set<Reference> calls,
            Set<Handover> handovers) {}

    /**
     * An object that is stored in a static field, or is the argument of a call.
     *
     * @param type its declared class, in the form of {@link Reference#owner}
     */
    record Handover(String type, Reference receiver, boolean toStaticField) {}

    MethodIndex(Class<?> type) {
        ClassUtils.getAllInterfacesForClassAsSet(type).forEach(each -> classNames.add(Type.getInternalName(each)));
        for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass())
            read(each);
    }

    /** Returns the name and the descriptor of a method or constructor. */
    static String signatureOf(Executable executable) {
        return executable instanceof Method method
                ? method.getName() + Type.getMethodDescriptor(method)
                : "<init>" + Type.getConstructorDescriptor((Constructor<?>) executable);
    }

    boolean owns(Reference member) {
        return classNames.contains(member.owner());
    }

    /** Returns whether the object can be an instance of this class. Too many objects share an interface of the JDK or of Spring. */
    boolean owns(Handover object) {
        return classNames.contains(object.type())
                && !object.type().startsWith("java/")
                && !SpringClasses.includes(object.type().replace('/', '.'));
    }

    /** Returns the bodies by signature. A method and the method that it overrides count as one. */
    Map<String, Body> bodies() {
        return Collections.unmodifiableMap(bodies);
    }

    private void read(Class<?> type) {
        String name = Type.getInternalName(type);
        classNames.add(name);
        try (InputStream bytes = type.getResourceAsStream("/" + name + ".class")) {
            if (bytes != null)
                new ClassReader(bytes).accept(new Methods(name), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("Cannot read the bytecode of " + type.getName(), e);
        }
    }

    private final class Methods extends ClassVisitor {
        private final String type;

        Methods(String type) {
            super(SpringAsmInfo.ASM_VERSION);
            this.type = type;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String generics, String @Nullable [] exceptions) {
            return new Instructions(
                    bodies.computeIfAbsent(
                            name + descriptor,
                            key -> new Body(
                                    new HashSet<>(),
                                    new HashSet<>(),
                                    new HashSet<>(),
                                    new HashSet<>(),
                                    new HashSet<>())),
                    (access & Opcodes.ACC_STATIC) == 0 ? type : "");
        }
    }

    private static final class Instructions extends MethodVisitor {
        private final Body body;

        private final String thisType;

        // Whether "this" is on top of the stack. It shows a handover whose declared type is general, such as Runnable.
        private boolean afterThis;

        /** @param thisType empty for a static method */
        Instructions(Body body, String thisType) {
            super(SpringAsmInfo.ASM_VERSION);
            this.body = body;
            this.thisType = thisType;
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            afterThis = opcode == Opcodes.ALOAD && variable == 0 && !thisType.isEmpty();
        }

        @Override
        public void visitInsn(int opcode) {
            afterThis = false;
        }

        @Override
        public void visitLdcInsn(Object value) {
            afterThis = false;
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            afterThis &= opcode == Opcodes.CHECKCAST;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            Reference field = new Reference(owner, name);
            if (opcode == Opcodes.GETFIELD) body.fields().add(field);
            if (opcode == Opcodes.PUTFIELD) body.writes().add(field);
            if (opcode == Opcodes.PUTSTATIC) {
                body.staticWrites().add(field);
                addHandovers(field, true, Type.getType(descriptor));
            }
            afterThis = false;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
            Reference method = new Reference(owner, name + descriptor);
            body.calls().add(method);
            addHandovers(method, false, Type.getArgumentTypes(descriptor));
            afterThis = false;
        }

        private void addHandovers(Reference receiver, boolean toStaticField, Type... types) {
            for (int i = 0; i < types.length; i++)
                if (types[i].getSort() == Type.OBJECT)
                    body.handovers()
                            .add(new Handover(
                                    afterThis && i == types.length - 1 ? thisType : types[i].getInternalName(),
                                    receiver,
                                    toStaticField));
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            afterThis = false;
            for (Object each : arguments)
                if (each instanceof Handle target)
                    body.calls().add(new Reference(target.getOwner(), target.getName() + target.getDesc()));
        }
    }
}
