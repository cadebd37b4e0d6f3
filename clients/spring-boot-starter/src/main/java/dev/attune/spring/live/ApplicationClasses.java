package dev.attune.spring.live;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * The classes that are searched for copies of a value, and their bytecode. They are selected by organization, such as {@code com.shop},
 * because an application's shared modules are outside its own package. Not thread-safe.
 */
final class ApplicationClasses {
    private static final Pattern ORGANIZATION = Pattern.compile(
            "((com|org|net|io|dev|[a-z]{2})\\.((github|gitee|apache|alibaba|google|springframework|com?)\\.)?)?[^.]+\\.");
    private static final Pattern EXCLUDED =
            Pattern.compile("(javax?|jakarta|jdk|dev\\.attune\\.(client|model))\\.|\\[");
    private static final Pattern EXPRESSION = Pattern.compile("#\\{[ -|]{1,300}");

    private @Nullable ClassLoader loader;
    private final Set<String> organizations = new HashSet<>();
    private final Map<String, Optional<Class<?>>> loaded = new HashMap<>();
    // Its references are soft, because the bytecode is rarely needed after the first search.
    private final Map<Class<?>, Bytecode> parsed = new ConcurrentReferenceHashMap<>();
    private boolean unreadable;

    /**
     * @param methods by name and descriptor; empty if the class file cannot be read
     * @param expressions the SpEL expressions among its constants
     */
    record Bytecode(Map<String, MethodBody> methods, List<String> expressions) {}

    ApplicationClasses(@Nullable ClassLoader loader) {
        this.loader = loader;
    }

    /** Adds the organization of a class. Of Spring, it adds only that class. */
    void include(String className) {
        if (!EXCLUDED.matcher(className).lookingAt() && organizations.add(organizationOf(className))) loaded.clear();
    }

    /** Switches to the loader of a class if it descends from the current one, as that of {@code java Shop.java} does. */
    void includeLoaderOf(Class<?> type) {
        for (ClassLoader each = type.getClassLoader(); each != null; each = each.getParent())
            if (Objects.equals(each.getParent(), loader)) {
                loader = type.getClassLoader();
                loaded.clear();
                return;
            }
    }

    int countOrganizations() {
        return organizations.size();
    }

    private static String organizationOf(String className) {
        if (SpringClasses.includes(className)) return className;
        Matcher matcher = ORGANIZATION.matcher(className);
        return matcher.lookingAt() ? matcher.group() : "";
    }

    boolean contains(Class<?> type) {
        return find(type.getName()).isPresent();
    }

    /** Returns one of these classes by its binary or internal name, without initializing it. */
    Optional<Class<?>> find(String name) {
        return loaded.computeIfAbsent(name, each -> load(name.replace('/', '.')));
    }

    private Optional<Class<?>> load(String name) {
        if (!organizations.contains(organizationOf(name))
                || EXCLUDED.matcher(name).lookingAt()) return Optional.empty();
        try {
            Class<?> type = ClassUtils.forName(name, loader);
            boolean starter = name.startsWith("dev.attune.spring.")
                    && type.getProtectionDomain().equals(getClass().getProtectionDomain());
            if (starter || type.isPrimitive()) return Optional.empty();
            // These fail if the class needs an optional dependency that is missing.
            for (Class<?> each : listSupertypes(type)) {
                Objects.requireNonNull(each.getDeclaredFields());
                Objects.requireNonNull(each.getDeclaredMethods());
            }
            return Optional.of(type);
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    Bytecode read(Class<?> type) {
        return contains(type) ? parsed.computeIfAbsent(type, this::parse) : new Bytecode(Map.of(), List.of());
    }

    /** Returns whether {@link #read} has failed for a class, which may therefore have copied any value. */
    boolean hasUnreadable() {
        return unreadable;
    }

    private Bytecode parse(Class<?> type) {
        String owner = type.getName().replace('.', '/');
        Map<String, MethodBody> methods = new LinkedHashMap<>();
        ClassVisitor visitor = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, @Nullable String generics, String @Nullable [] thrown) {
                if ((access & Opcodes.ACC_ABSTRACT) != 0) return null;
                return methods.computeIfAbsent(
                        name + descriptor, each -> new MethodBody(owner, (access & Opcodes.ACC_STATIC) == 0));
            }
        };
        try (InputStream file = type.getResourceAsStream("/" + owner + ".class")) {
            if (file != null) {
                byte[] bytes = file.readAllBytes();
                new ClassReader(bytes).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
                Matcher expressions = EXPRESSION.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
                return new Bytecode(
                        methods, expressions.results().map(MatchResult::group).toList());
            }
        } catch (IOException | IllegalArgumentException e) {
            LogFactory.getLog(ApplicationClasses.class).debug("Cannot read the bytecode of " + type.getName(), e);
        }
        // A generated proxy has no class file, and only delegates.
        unreadable |= !Proxy.isProxyClass(type) && !type.getName().contains("$$");
        return new Bytecode(Map.of(), List.of());
    }

    /** Returns a class, then its superclasses, then its interfaces. Omits {@code Object}. */
    static List<Class<?>> listSupertypes(Class<?> type) {
        List<Class<?>> all = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) all.add(each);
        for (int i = 0; i < all.size(); i++)
            for (Class<?> each : all.get(i).getInterfaces()) if (!all.contains(each)) all.add(each);
        return all;
    }
}
