package dev.attune.spring.dryrun;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.StringUtils;

/** Reads the methods of classes without initializing the classes. Its entries yield to memory pressure. Thread-safe. */
final class BytecodeCache {
    private static final Map<Class<?>, Map<String, MethodCode>> METHODS = new ConcurrentReferenceHashMap<>();

    private BytecodeCache() {}

    /** Resolves a name from the bytecode of {@code user}. */
    static Class<?> load(Class<?> user, String internalName) {
        return ClassUtils.resolveClassName(internalName.replace('/', '.'), user.getClassLoader());
    }

    /** Returns a method of exactly this class, by its name and descriptor. */
    static Optional<MethodCode> findDeclared(Class<?> type, String signature) {
        return Optional.ofNullable(
                METHODS.computeIfAbsent(type, BytecodeCache::read).get(signature));
    }

    /** Returns the implementation that runs when a method of {@code owner} is called on an object of {@code type}. */
    static MethodCode findCalled(Class<?> owner, Class<?> type, String signature) {
        return findDeclared(owner, signature)
                .filter(each -> each.isPrivate)
                .orElseGet(() -> findInherited(type, signature));
    }

    private static MethodCode findInherited(Class<?> type, String signature) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            Optional<MethodCode> code = findDeclared(each, signature);
            if (code.isPresent())
                return code.filter(found -> !found.instructions.isEmpty()).orElseThrow(UndecidableException::new);
        }
        // With several supertypes, another interface may override a default method.
        if (type.getSuperclass() != Object.class || type.getInterfaces().length != 1) throw new UndecidableException();
        return findInherited(type.getInterfaces()[0], signature);
    }

    /** Returns whether a class or its superclasses change a field outside of their constructors and its setter. */
    static boolean isReassigned(Class<?> type, Field field) {
        String setter = "set" + StringUtils.capitalize(field.getName());
        return Stream.<Class<?>>iterate(type, each -> each != null && each != Object.class, Class::getSuperclass)
                .flatMap(each -> METHODS.computeIfAbsent(each, BytecodeCache::read).entrySet().stream())
                .filter(method -> !method.getKey().startsWith("<init>")
                        && !method.getKey().startsWith(setter + "("))
                .flatMap(method -> method.getValue().instructions.stream())
                .anyMatch(each -> each.operand() instanceof MethodCode.MemberRef member
                        && member.name().equals(each.opcode() == Opcodes.PUTFIELD ? field.getName() : setter));
    }

    private static Map<String, MethodCode> read(Class<?> type) {
        Map<String, MethodCode> methods = new HashMap<>();
        ClassVisitor collector = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                return methods.computeIfAbsent(name + descriptor, key -> new MethodCode(type, access));
            }
        };
        try (InputStream bytes = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
            new ClassReader(bytes).accept(collector, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IOException unreadable) {
            throw new UndecidableException();
        }
        return methods;
    }
}
