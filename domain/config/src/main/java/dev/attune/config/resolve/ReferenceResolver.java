package dev.attune.config.resolve;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.Part;
import dev.attune.config.format.TextPosition;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Placeholders;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks a file's imports and references before a release, and resolves the references to other files. All other
 * placeholders are left to the reader. The caller supplies the other files: it calls {@link #provide} for each name in
 * {@link #missing}, until that is empty.
 */
public final class ReferenceResolver {
    /** The maximum number of files that one file may depend on. */
    public static final int FILES_MAX = 128;

    private static final int VALUE_MAX = 1 << 20;
    /** Shell expansions that cannot name a file: a length, the replacement of a prefix, an array. */
    private static final Pattern SHELL_ONLY = Pattern.compile("(?:|@|\\w+/+|\\w+\\[[^]]*]/*)#");
    /** The shell's removal of a prefix. It is a reference only if a file has the name of the variable. */
    private static final Pattern SHELL_OR_FILE = Pattern.compile("\\w+#");

    private final Coordinate file;
    private final String text;
    private final Map<String, String> raw;
    // All values, including those of profile-specific documents.
    private final List<String> written;
    private final List<FileName> imports;
    private final Map<FileName, Layer> known = new LinkedHashMap<>();
    private final Set<FileName> absent = new LinkedHashSet<>();
    private final Set<FileName> assumed = new LinkedHashSet<>();
    private final Map<String, String> foreign = new LinkedHashMap<>();
    private final Set<FileName> checked = new LinkedHashSet<>();
    private final ParseLimits limits;
    private final DerivedMemoryLimit limit;
    private @Nullable Map<FileName, Map<Reference, Integer>> references;

    private record Reference(String name, boolean hasDefault) {}

    /**
     * Creates a resolver for a file's new content.
     *
     * @throws InvalidDocumentException if an import is not a valid file name, or is in a profile-specific document
     */
    public ReferenceResolver(Coordinate file, Document document) {
        this.file = file;
        this.text = document.text();
        this.limits = document.limits();
        this.limit = ExpansionLimit.forRelease(limits);
        Map<String, String> keys = document.keys();
        this.raw = keys == null ? Map.of() : keys;
        this.written = document.values();
        for (Part each : document.documents())
            if (document.documents().size() > 1
                    && !each.isForAll()
                    && each.keys().keySet().stream().anyMatch(Imports::isImport))
                throw TextPosition.of(text, Math.max(0, text.indexOf(Imports.KEY, each.start())))
                        .invalid(
                                Imports.KEY
                                        + ": in a document for certain profiles (expected: only in documents for all profiles)");
        try {
            this.imports = Imports.of(file.application(), raw);
        } catch (IllegalArgumentException e) {
            throw place(Imports.KEY).invalid(Imports.KEY + ": " + e.getMessage());
        }
    }

    /**
     * The resolved references of a file.
     *
     * @param values by name
     * @param open the placeholders without a default that neither the file nor its imports resolve
     */
    public record Bindings(Map<String, String> values, Set<String> open) {
        /** The bindings of a file without references. */
        public static final Bindings NONE = new Bindings(Map.of(), Set.of());

        public Bindings {
            values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
            open = Collections.unmodifiableSet(new TreeSet<>(open));
        }
    }

    /** Returns whether the file has imports or placeholders. If not, there is nothing to bind. */
    public boolean isNeeded() {
        for (String each : written) if (!Placeholders.isPlain(each)) return true;
        return !imports.isEmpty();
    }

    /** Returns the files that the caller must still provide. */
    public Set<FileName> missing() {
        Set<FileName> missing = new LinkedHashSet<>();
        imports.forEach(each -> want(each, missing));
        known.values().forEach(layer -> layer.imports().forEach(each -> want(each, missing)));
        countReferences().keySet().forEach(each -> want(each, missing));
        if (known.size() + missing.size() > FILES_MAX)
            throw place(Imports.KEY).invalid("imports: more than " + FILES_MAX + " files are involved");
        return missing;
    }

    /** Returns the other files that the content itself names, by the name of the import or reference. */
    public Map<String, FileName> listLinks() {
        Map<String, FileName> links = new LinkedHashMap<>();
        imports.forEach(each -> links.put(each.toString(), each));
        countReferences().forEach((target, uses) -> uses.keySet().forEach(each -> links.put(each.name(), target)));
        links.values().removeIf(self()::equals);
        return links;
    }

    /** Returns how often each reference is used, grouped by the file that it names. */
    private Map<FileName, Map<Reference, Integer>> countReferences() {
        if (references != null) return references;
        Map<FileName, Map<Reference, Integer>> found = new LinkedHashMap<>();
        for (String value : written)
            for (Placeholders.Written each : Placeholders.in(value, limit::count))
                // Beyond the limit, the release is refused. The file itself does not count.
                if (found.size() <= FILES_MAX + 1
                        && References.isForeign(each.name())
                        && !SHELL_ONLY.matcher(each.name()).lookingAt())
                    found.computeIfAbsent(target(each), name -> new LinkedHashMap<>())
                            .merge(new Reference(each.name(), each.hasDefault()), 1, Integer::sum);
        references = found;
        return found;
    }

    private void want(FileName name, Set<FileName> missing) {
        if (!known.containsKey(name) && !absent.contains(name) && !name.equals(self())) missing.add(name);
    }

    /** Supplies a missing file. The layer is null if the file does not exist or may not be used by this one. */
    public void provide(FileName name, @Nullable Layer layer) {
        if (layer == null) absent.add(name);
        else known.put(name, layer);
    }

    /** Accepts all imports of a missing file and all references to it, for a caller who cannot read it. */
    public void assumeValid(FileName name) {
        absent.add(name);
        assumed.add(name);
    }

    /**
     * Resolves all references. Call this method when no file is missing.
     *
     * @throws InvalidDocumentException with the position of an unresolvable or circular import or reference
     */
    public Bindings bind() {
        for (FileName each : imports) checkImport(each, new ArrayDeque<>(List.of(self())));
        countReferences().forEach(this::bindForeign);
        Map<String, String> below = EffectiveKeys.of(new Layer(file, 0, Map.of(), imports), known::get)
                .keys();
        Placeholders here = new Placeholders(name -> {
                    String own = raw.get(name);
                    return own != null ? own : below.getOrDefault(name, foreign.get(name));
                })
                .reportMemoryTo(ExpansionLimit.forRelease(limits)::count);
        Set<String> open = new LinkedHashSet<>();
        for (String value : raw.values()) open.addAll(here.resolve(value).unresolved());
        return new Bindings(foreign, open);
    }

    private FileName self() {
        return new FileName(file.application(), file.file());
    }

    private void checkImport(FileName name, Deque<FileName> path) {
        if (path.contains(name)) throw importPlace(path, name).invalid("circular import: " + route(path, name));
        if (assumed.contains(name)) return;
        Layer layer = known.get(name);
        if (layer == null) {
            boolean own = name.application().equals(file.application());
            throw importPlace(path, name)
                    .invalid("import: there is no " + (own ? "" : "public ") + "file " + name + " here");
        }
        if (!checked.add(name)) return;
        path.addLast(name);
        for (FileName each : layer.imports()) checkImport(each, path);
        path.removeLast();
    }

    private static String route(Deque<FileName> path, FileName last) {
        StringBuilder out = new StringBuilder();
        path.forEach(each -> out.append(each).append(" → "));
        return out.append(last).toString();
    }

    /** Returns the position of the direct import through which {@code last} is reached. */
    private TextPosition importPlace(Deque<FileName> path, FileName last) {
        List<FileName> way = new ArrayList<>(path);
        FileName first = way.size() > 1 ? way.get(1) : last;
        int full = text.indexOf(first.toString());
        int at = full >= 0 ? full : text.indexOf(first.file());
        return TextPosition.of(text, Math.max(0, at));
    }

    private TextPosition place(String literal) {
        return TextPosition.of(text, Math.max(0, text.indexOf(literal)));
    }

    private FileName target(Placeholders.Written reference) {
        String before = reference.name().substring(0, reference.name().indexOf('#'));
        try {
            return FileName.parse(file.application(), before);
        } catch (IllegalArgumentException e) {
            throw place("${" + reference.name()).invalid("reference: " + e.getMessage());
        }
    }

    private void bindForeign(FileName target, Map<Reference, Integer> uses) {
        if (assumed.contains(target)) return;
        Layer layer = known.get(target);
        Map<String, String> there =
                layer == null ? Map.of() : EffectiveKeys.of(layer, known::get).keys();
        uses.forEach((reference, count) -> {
            if (layer != null || !SHELL_OR_FILE.matcher(reference.name()).lookingAt())
                bindReference(reference, count, there);
        });
    }

    private void bindReference(Reference reference, long uses, Map<String, String> there) {
        String name = reference.name();
        String value = there.get(name.substring(name.indexOf('#') + 1));
        if (value == null && reference.hasDefault()) return;
        if (value == null)
            throw place("${" + name)
                    .invalid("reference: " + name + " is not known (expected: a key of a file of this application or of"
                            + " a public one, or a default: ${" + name + ":…}; for a plain ${ write $${)");
        // Resolves what the other file defines. Its remaining placeholders are left to the readers of this file.
        String bound = Placeholders.partly(there::get)
                .reportMemoryTo(limit::count)
                .resolve(value)
                .text();
        if (bound.length() > VALUE_MAX)
            throw place("${" + name)
                    .invalid("reference: its value is too long (expected: <= " + VALUE_MAX + " characters)");
        limit.countText(uses * bound.length());
        foreign.put(name, bound);
    }
}
