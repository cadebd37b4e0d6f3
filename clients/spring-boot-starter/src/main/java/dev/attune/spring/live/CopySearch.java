package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.live.CallWalker.Accesses;
import dev.attune.spring.live.StartupCode.EntryMethod;
import dev.attune.spring.live.StartupCode.Rerun;
import dev.attune.spring.live.ValueHolder.Update;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.springframework.asm.Type;
import org.springframework.util.ReflectionUtils;

/**
 * Searches the startup code for a copy of one value. Code that the release runs again passes the value on to what it writes. Any other
 * startup code that reads it may have kept it. Use it once.
 */
final class CopySearch {
    private static final int NAMED_READERS_MAX = 3;

    private final ApplicationClasses classes;
    private final StartupCode code;
    private final ValueHolder holder;
    private final Map<String, Class<?>> recreated;
    // The fields that have the value, or something derived from it.
    private final Set<Field> fields = new HashSet<>();
    // The beans that were built from the value and whose code is not searched, each with the names of its types.
    private final Map<String, List<String>> products = new HashMap<>();

    /** @param recreated the refresh-scoped beans that the release recreates, with their classes */
    CopySearch(ApplicationClasses classes, StartupCode code, ValueHolder holder, Map<String, Class<?>> recreated) {
        this.classes = classes;
        this.code = code;
        this.holder = holder;
        this.recreated = recreated;
    }

    /** Returns why the old value may still be in use. */
    Optional<String> findCopy() {
        addHolder();
        if (holder.members().isEmpty() && StartupMethods.isSetupType(holder.type()))
            return Optional.of(describeCopy("Spring"));
        List<EntryMethod> repeated =
                new ArrayList<>(code.methods().stream().filter(this::runsAgain).toList());
        for (boolean grown = true; grown; ) grown = repeated.removeIf(this::passOn);
        Optional<String> shared = fields.stream()
                .filter(each -> Modifier.isStatic(each.getModifiers()))
                .map(each -> "the static field " + each.getName() + KeyStatus.HAS_VALUE
                        + "but other classes may have copied the old one")
                .min(String::compareTo);
        return shared.or(this::findReaders)
                .or(() -> listUnrepeated()
                        .filter(this::exposes)
                        .findFirst()
                        .map(each -> "the field" + KeyStatus.HAS_VALUE + "but " + each.describe()
                                + " passes the bean to code that may have copied the old one"))
                .or(this::findExpression);
    }

    /** Names several readers, because the search cannot tell whose copy matters. */
    private Optional<String> findReaders() {
        List<String> readers = listUnrepeated()
                .filter(this::reads)
                .map(EntryMethod::describe)
                .distinct()
                .limit(NAMED_READERS_MAX)
                .toList();
        return readers.isEmpty() ? Optional.empty() : Optional.of(describeCopy(String.join(", ", readers)));
    }

    private static String describeCopy(String reader) {
        return "the field" + KeyStatus.HAS_VALUE + "but " + reader + " may have copied the old one";
    }

    private void addHolder() {
        for (Member member : holder.members()) {
            if (member instanceof Field field) fields.add(field);
            if (!(member instanceof Method setter)) continue;
            Accesses accesses = new CallWalker(classes, owner -> List.of(), type -> false)
                    .walk(setter.getDeclaringClass(), StartupMethods.signatureOf(setter));
            addWritten(accesses, setter.getDeclaringClass());
        }
        if (!holder.members().isEmpty()) return;
        ReflectionUtils.doWithFields(holder.type(), fields::add, each -> !Modifier.isStatic(each.getModifiers()));
        addProduct(holder.bean(), holder.type());
    }

    private boolean passOn(EntryMethod method) {
        if (!reads(method) && !exposes(method)) return false;
        addWritten(method.accesses(), recreated.getOrDefault(method.bean(), holder.type()));
        Class<?> type = recreated.get(method.bean());
        if (type != null) addProduct(method.bean(), type);
        return true;
    }

    /** A bean can fill one of its collections without writing the field. */
    private void addWritten(Accesses accesses, Class<?> bean) {
        fields.addAll(accesses.writes());
        for (Field each : accesses.reads())
            if (!Modifier.isStatic(each.getModifiers())
                    && each.getDeclaringClass().isAssignableFrom(bean)
                    && Stream.of(Collection.class, Map.class, AtomicReference.class)
                            .anyMatch(type -> type.isAssignableFrom(each.getType()))) fields.add(each);
    }

    private void addProduct(String bean, Class<?> type) {
        if (type.isInterface() || !classes.contains(type))
            products.put(
                    publicName(bean),
                    ApplicationClasses.listSupertypes(type).stream()
                            .map(Type::getInternalName)
                            .toList());
    }

    private static String publicName(String bean) {
        return bean.replace(StartupCode.TARGET_PREFIX, "");
    }

    private Stream<EntryMethod> listUnrepeated() {
        return code.methods().stream().filter(each -> !runsAgain(each));
    }

    private boolean runsAgain(EntryMethod method) {
        if (method.rerun() == Rerun.NEVER) return false;
        if (recreated.containsKey(method.bean())) return true;
        return method.bean().equals(holder.bean())
                && (holder.update() == Update.REPLACE
                        || (holder.update() == Update.SET_AND_INITIALIZE && method.rerun() == Rerun.ON_REBIND)
                        || holder.members().stream()
                                .anyMatch(each ->
                                        each instanceof Method && each.getName().equals(method.name())));
    }

    private boolean reads(EntryMethod method) {
        Accesses accesses = method.accesses();
        if (!Collections.disjoint(accesses.reads(), fields)
                || !Collections.disjoint(accesses.dereferenced(), fields)
                || !Collections.disjoint(accesses.reads(), holder.parents())) return true;
        for (Map.Entry<String, List<String>> each : products.entrySet())
            if (!Collections.disjoint(accesses.calledTypes(), each.getValue())
                    && code.listInjected(method.bean()).contains(each.getKey())) return true;
        return holder.update() == Update.REPLACE
                && accesses.writes().stream().anyMatch(each -> each.getType() == holder.type());
    }

    private boolean exposes(EntryMethod method) {
        for (Class<?> each : method.accesses().exposed()) if (each.isAssignableFrom(holder.type())) return true;
        return false;
    }

    private Optional<String> findExpression() {
        return code.expressions().entrySet().stream()
                .filter(each ->
                        each.getKey().contains(publicName(holder.bean())) && !recreated.containsKey(each.getValue()))
                .filter(each -> fields.isEmpty()
                        || Stream.concat(fields.stream(), holder.parents().stream())
                                .anyMatch(field -> each.getKey()
                                        .toLowerCase(Locale.ROOT)
                                        .contains(field.getName().toLowerCase(Locale.ROOT))))
                .findFirst()
                .map(each -> describeCopy(each.getValue()));
    }
}
