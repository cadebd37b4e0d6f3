package dev.attune.model.config;

import dev.attune.model.config.PlaceholderParser.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Resolves placeholders as Spring does: {@code ${name}} or {@code ${name:default}}. Names, defaults and resolved values
 * may contain further placeholders. A second dollar sign or a backslash escapes a placeholder. A placeholder without a
 * value is left unchanged.
 *
 * <p>Lookups are cached, so use one instance per configuration state. Not thread-safe.
 */
public final class Placeholders {
    /** The estimated memory for one character of a resolved value, including its copies. */
    public static final long CHARACTER_BYTES = 4;

    private static final int LOOKUP_BYTES = 16;
    private static final int SET_ENTRY_BYTES = 64;

    /** The maximum length of a chain of references. */
    private static final int CHAIN_MAX = 64;

    /** The maximum number of characters that substitutions may add to all values together. */
    private static final int GROWTH_MAX = 16 << 20;

    private final Function<String, @Nullable String> written;
    private final Function<String, @Nullable String> outside;
    /** Whether unresolved placeholders are kept for a later resolver. If so, literal text is escaped. */
    private final boolean partly;

    private final Map<String, Resolved> known = new LinkedHashMap<>();
    private final Set<String> open = new LinkedHashSet<>();
    private int growth;
    private LongConsumer memory = bytes -> {};

    /**
     * Creates a resolver.
     *
     * @param written returns the unresolved value of a name, or null for none
     */
    public Placeholders(Function<String, @Nullable String> written) {
        this(written, name -> null);
    }

    /**
     * Creates a resolver with a fallback.
     *
     * @param written returns the unresolved value of a name, or null for none
     * @param outside returns the text for a name that has no other value or refers to itself, as in {@code HOST:
     *     ${HOST:local}}
     */
    public Placeholders(Function<String, @Nullable String> written, Function<String, @Nullable String> outside) {
        this(written, outside, false);
    }

    private Placeholders(
            Function<String, @Nullable String> written, Function<String, @Nullable String> outside, boolean partly) {
        this.written = written;
        this.outside = outside;
        this.partly = partly;
    }

    /** Returns a resolver that substitutes only names with a value, and keeps all other placeholders and defaults. */
    public static Placeholders partly(Function<String, @Nullable String> written) {
        return new Placeholders(written, name -> null, true);
    }

    /**
     * Reports the estimated memory of all further work, and returns this resolver.
     *
     * @param listener receives bytes before they are allocated, and negative amounts when they are released. If it throws an exception, the
     *     resolver must not be used again
     */
    public Placeholders reportMemoryTo(LongConsumer listener) {
        memory = listener;
        return this;
    }

    /**
     * A resolved value.
     *
     * @param unresolved the names that have neither a value nor a default, and circular references with their path
     */
    public record Resolved(String text, Set<String> unresolved) {
        public Resolved {
            unresolved = Collections.unmodifiableSet(new LinkedHashSet<>(unresolved));
        }
    }

    /**
     * An unresolved placeholder.
     *
     * @param text the placeholder, including its braces
     * @param name the name, which may itself contain placeholders
     * @param hasDefault whether the placeholder has a default
     */
    public record Written(String text, String name, boolean hasDefault) {}

    /** Returns whether the value needs no resolution. */
    public static boolean isPlain(String value) {
        return !value.contains("${");
    }

    /** Escapes text so that it resolves to exactly that text. */
    public static String ofText(String text) {
        return text.replace("${", "$${");
    }

    /**
     * Returns the value with some parts replaced by other unresolved text.
     *
     * @param pieces the replacements, keyed by whole placeholders or other text in braces
     */
    public static String filled(String value, Map<String, String> pieces) {
        return pieces.isEmpty() || value.indexOf('{') < 0 ? value : PlaceholderParser.filled(value, pieces);
    }

    /** Returns every placeholder in a value. A nested placeholder comes after the one that contains it. */
    public static List<Written> in(String value) {
        return in(value, bytes -> {});
    }

    /** Returns every placeholder in a value, and reports memory as {@link #reportMemoryTo} describes. */
    public static List<Written> in(String value, LongConsumer memory) {
        List<Written> found = new ArrayList<>();
        return isPlain(value)
                ? found
                : PlaceholderParser.parse(value, memory, parts -> {
                    collect(parts, found);
                    return found;
                });
    }

    private static void collect(List<Part> parts, List<Written> found) {
        for (Part part : parts) {
            List<Part> name = part.name();
            if (name == null) continue;
            StringBuilder full = new StringBuilder();
            for (Part each : name) full.append(each.isText() ? each.text() : "${" + each.text() + "}");
            List<Part> otherwise = part.otherwise();
            found.add(new Written("${" + part.text() + "}", full.toString(), otherwise != null));
            collect(name, found);
            if (otherwise != null) collect(otherwise, found);
        }
    }

    /** Resolves a value. */
    public Resolved resolve(String value) {
        if (isPlain(value)) return new Resolved(value, Set.of());
        Set<String> unresolved = new LinkedHashSet<>();
        memory.accept(value.length());
        String text = PlaceholderParser.parse(value, memory, parts -> text(parts, unresolved));
        return new Resolved(text, unresolved);
    }

    private String text(List<Part> parts, Set<String> unresolved) {
        StringBuilder text = new StringBuilder();
        for (Part part : parts)
            if (!part.isText()) text.append(text(part, unresolved));
            else text.append(partly ? ofText(part.text()) : part.text());
        return text.toString();
    }

    private String text(Part placeholder, Set<String> unresolved) {
        List<Part> parts = placeholder.name();
        if (parts == null) return placeholder.text();
        memory.accept(LOOKUP_BYTES);
        String name = text(parts, unresolved);
        // The colon may be an unescaped part of the name, so try the whole text first.
        boolean whole = isPlain(placeholder.text()) && !placeholder.text().equals(name);
        Resolved value = whole ? value(placeholder.text()) : null;
        if (value == null) value = value(name);
        if (value != null) {
            memory.accept(CHARACTER_BYTES * value.text().length());
            value.unresolved().forEach(each -> addUnresolved(unresolved, each));
            growth += value.text().length();
            return value.text();
        }
        List<Part> otherwise = placeholder.otherwise();
        if (partly)
            return "${" + name.replace(":", "\\:") + (otherwise == null ? "" : ":" + text(otherwise, unresolved)) + "}";
        if (otherwise != null) return text(otherwise, unresolved);
        addUnresolved(unresolved, open.contains(name) ? describeCycle(name) + " (a circle)" : name);
        return "${" + name + "}";
    }

    private void addUnresolved(Set<String> unresolved, String name) {
        memory.accept((long) SET_ENTRY_BYTES + name.length());
        unresolved.add(name);
    }

    private String describeCycle(String back) {
        List<String> way = new ArrayList<>(open);
        way.add(back);
        return String.join(" → ", way.subList(way.indexOf(back), way.size()));
    }

    private @Nullable Resolved value(String name) {
        Resolved done = known.get(name);
        if (done != null && growth <= GROWTH_MAX) return done;
        String value = open.contains(name) ? null : written.apply(name);
        if (value == null) {
            String text = outside.apply(name);
            return text == null ? null : new Resolved(text, Set.of());
        }
        if (open.size() >= CHAIN_MAX || growth > GROWTH_MAX)
            return new Resolved("${" + name + "}", Set.of(name + " (too long)"));
        open.add(name);
        Resolved resolved = resolve(value);
        open.remove(name);
        known.put(name, resolved);
        return resolved;
    }
}
