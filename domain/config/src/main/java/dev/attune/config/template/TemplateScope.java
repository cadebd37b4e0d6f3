package dev.attune.config.template;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the names of templates in a {@link KeyTree}. It replaces the library's lookup, which uses reflection.
 * Not thread-safe.
 */
final class TemplateScope implements Mustache.Collector {
    private static final int STEPS_MAX = 2_000_000;
    private static final Set<String> FALSE = Set.of("", "false", "no", "off");
    private static final String OPTIONAL = "?";
    private static final String ENTRIES = ".*";
    private static final String ENTRY_NAME = "-key";

    private final KeyTree root;
    private final Set<String> usedKeys = new TreeSet<>();
    private int steps;

    /** An entry of a map in a loop. */
    private record Member(String name, KeyTree node) {}

    TemplateScope(KeyTree root) {
        this.root = root;
    }

    /** Returns the keys that templates have read. */
    Set<String> usedKeys() {
        return usedKeys;
    }

    /** Returns what a section repeats for, or null if it is rendered once. */
    @Override
    public @Nullable Iterator<?> toIterator(Object value) {
        Collection<?> items = findItems(value);
        if (items == null) return null;
        count(items.size());
        items.forEach(this::markUsed);
        return items.iterator();
    }

    private @Nullable Collection<?> findItems(Object value) {
        if (value instanceof Collection<?> entries) return entries;
        if (!(unwrap(value) instanceof KeyTree node)) return null;
        count(node.members().size());
        List<KeyTree> elements = node.elements();
        if (!elements.isEmpty()) return elements;
        String text = node.value();
        boolean isFalse = text == null ? node.members().isEmpty() : FALSE.contains(text.toLowerCase(Locale.ROOT));
        return isFalse ? List.of() : null;
    }

    @Override
    public Mustache.VariableFetcher createFetcher(Object context, String name) {
        return this::fetch;
    }

    /** The library tries each enclosing section in turn, and the root last. */
    private Object fetch(Object context, String name) {
        count(1 + name.length() / 8);
        Matcher quoted = Quoting.TAG.matcher(name);
        if (name.indexOf('|') < 0 || !quoted.matches()) return find(context, name);
        Object found = quoted.group(1).equals(".") ? context : find(context, quoted.group(1));
        return Template.NO_FETCHER_FOUND.equals(found)
                ? found
                : Quoting.parse(quoted.group(2)).quote(format(found));
    }

    private Object find(Object context, String name) {
        if (!(unwrap(context) instanceof KeyTree node)) return Template.NO_FETCHER_FOUND;
        if (name.equals(ENTRY_NAME) && node != root) return context instanceof Member entry ? entry.name : node.name();
        boolean optional = name.endsWith(OPTIONAL);
        String required = optional ? name.substring(0, name.length() - OPTIONAL.length()) : name;
        boolean entries = required.endsWith(ENTRIES);
        KeyTree found = node.find(entries ? required.substring(0, required.length() - ENTRIES.length()) : required);
        if (found == null) return optional && node == root ? List.of() : Template.NO_FETCHER_FOUND;
        markUsed(found);
        if (!entries) return found;
        count(found.members().size());
        return found.members().entrySet().stream()
                .map(each -> new Member(each.getKey(), each.getValue()))
                .toList();
    }

    private void markUsed(Object item) {
        if (unwrap(item) instanceof KeyTree node && node.value() != null) usedKeys.add(node.key());
    }

    private static Object unwrap(Object item) {
        return item instanceof Member entry ? entry.node : item;
    }

    @Override
    public <K, V> Map<K, V> createFetcherCache() {
        return new LinkedHashMap<>();
    }

    /** Returns the text of a variable. */
    static String format(Object value) {
        if (unwrap(value) instanceof KeyTree node) {
            String text = node.value();
            if (text != null) return text;
            throw new MustacheException(
                    node.key() + " is a list or a map (expected: a value, or a section as in {{#name}}{{.}}{{/name}})");
        }
        if (!(value instanceof Collection<?> entries)) return value.toString();
        if (entries.isEmpty()) return "";
        throw new MustacheException("a name that ends in .* is not a value (expected: a section)");
    }

    private void count(int more) {
        steps += more;
        if (steps > STEPS_MAX) throw new MustacheException("more than " + STEPS_MAX + " steps (expected: fewer loops)");
    }
}
