package dev.attune.services.files.rules;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.imports.ImportGraph;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other environments in which environment keys match something, since such a rule also keeps out a key that only the source of a
 * promotion has. One instance serves one listing, or one round of them. Not thread-safe; blocks.
 */
public final class ForeignKeySearch {
    // Skips what begins with a digit: the index of a list element is not in the text, and a number may be spelled
    // differently there.
    private static final Pattern WORD = Pattern.compile("(?<![a-z0-9])[a-z][a-z0-9]*");

    private final StoreView view;
    private final FilePermissions caller;
    private final Map<Target, Map<String, Boolean>> results = new HashMap<>();
    private final Map<String, List<String>> words = new HashMap<>();
    private @Nullable List<String> environments;

    /** All overlays of a file. */
    private record Target(String environment, String application, String file) {}

    public ForeignKeySearch(StoreView view, FilePermissions caller) {
        this.view = view;
        this.caller = caller;
    }

    /** Returns the first other environment in which the file has a key, for each pattern that has one. */
    Map<String, String> find(String environment, String application, String file, List<String> patterns) {
        if (environments == null)
            environments =
                    new CatalogReader(view.store()).listNames("", view.level()).names();
        Map<String, String> found = new HashMap<>();
        List<String> open = new ArrayList<>(patterns);
        for (String other : environments) {
            if (other.equals(environment) || !caller.allows(Verb.READ, other, application, file)) continue;
            Target target = new Target(other, application, file);
            Map<String, Boolean> known = results.computeIfAbsent(target, first -> new HashMap<>());
            List<String> unknown =
                    open.stream().filter(each -> !known.containsKey(each)).toList();
            if (!unknown.isEmpty()) known.putAll(search(target, unknown));
            for (String each : open) if (known.getOrDefault(each, false)) found.put(each, other);
            open.removeAll(found.keySet());
        }
        return found;
    }

    private Map<String, Boolean> search(Target target, List<String> patterns) {
        Map<String, Boolean> matches = new HashMap<>();
        patterns.forEach(each -> matches.put(each, false));
        ImportGraph graph = new ImportGraph(view, target.environment);
        graph.files(target.application).forEach((file, pointer) -> {
            if (file.file().equals(target.file) && pointer.stable() > 0)
                graph.readRelease(file, pointer.stable())
                        .ifPresent(stored -> match(file, stored, patterns).forEach(each -> matches.put(each, true)));
        });
        return matches;
    }

    private List<String> match(Coordinate file, StoredRelease stored, List<String> patterns) {
        Format format = stored.formatOf(file.file());
        if (!format.hasKeys()) return patterns;
        List<String> possible = patterns.stream()
                .filter(mayMatch(format, stored.release().text()))
                .toList();
        if (possible.isEmpty()) return possible;
        Document content =
                Document.storedOrBinary(file.file(), format, stored.release().text(), NodeLimits.parsing());
        if (content.keys() == null) return patterns;
        List<String> keys = content.documents().stream()
                .flatMap(part -> part.keys().keySet().stream())
                .filter(key -> !Part.isCondition(key))
                .map(KeyPatterns::relax)
                .toList();
        return possible.stream()
                .filter(each -> keys.stream().anyMatch(ApplicationRules.matchEnvironmentKey(each)))
                .toList();
    }

    /** Without escapes, every word of a key is in the text. That is much faster to rule out than to parse. */
    private Predicate<String> mayMatch(Format format, Bytes content) {
        String relaxed = format == Format.XML ? null : relax(content);
        if (relaxed == null) return any -> true;
        return pattern -> words.computeIfAbsent(pattern, ForeignKeySearch::listWords).stream()
                .allMatch(relaxed::contains);
    }

    private static List<String> listWords(String pattern) {
        return WORD.matcher(KeyPatterns.relax(pattern))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Returns a text as {@link KeyPatterns#relax} does, in one pass if it is ASCII; null if it has an escape, or is encrypted as a whole. */
    private static @Nullable String relax(Bytes content) {
        byte[] relaxed = new byte[content.size()];
        int size = 0;
        for (byte each : content.unsafeArray()) {
            if (each <= 0 || each == '\\') return decodeAndRelax(content);
            if (each != '-' && each != '_')
                relaxed[size++] = each >= 'A' && each <= 'Z' ? (byte) (each + 'a' - 'A') : each;
        }
        String text = new String(relaxed, 0, size, StandardCharsets.ISO_8859_1);
        return text.startsWith(SecretSyntax.ENCRYPTED_START) ? decodeAndRelax(content) : text;
    }

    private static @Nullable String decodeAndRelax(Bytes content) {
        String text = TextFile.shown(content);
        return text.indexOf('\\') >= 0 || SecretSyntax.isEncryptedFile(text) ? null : KeyPatterns.relax(text);
    }
}
