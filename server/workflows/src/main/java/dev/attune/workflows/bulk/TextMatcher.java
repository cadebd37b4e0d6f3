package dev.attune.workflows.bulk;

import dev.attune.config.edit.KeyOutline;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.Part;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.secrets.Secrets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds a text in the keys, values and lines of a content, in any letter case. Secrets are masked first. Immutable. */
final class TextMatcher {
    private static final int EXCERPT_CHARS = 200;
    private static final Pattern COMMENT = Pattern.compile("#|!|//|/\\*|<!--");
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Pattern PARENT = Pattern.compile("\\W*+([\\w.-]++)\\W*+");
    private static final Pattern NAME_END = Pattern.compile("[^\\w-]");

    private final String wanted;
    private final List<String> words;

    /**
     * A key with its value, or a line with its text.
     *
     * @param key {@code PROFILE:KEY} in the document of a profile; null for a line
     * @param line null for a key
     */
    record Match(
            @Nullable String key, String value, @Nullable Integer line) {}

    TextMatcher(String text) {
        wanted = text.strip().toLowerCase(Locale.ROOT);
        words = WORD.matcher(wanted).results().map(MatchResult::group).toList();
    }

    boolean matches(String text) {
        return text.toLowerCase(Locale.ROOT).contains(wanted);
    }

    /** Passes on the matching keys, and then the matching lines that show none of them, until the receiver returns false. */
    void find(String file, Format format, Bytes content, Predicate<Match> receiver) {
        if (wanted.isEmpty() || format == Format.BINARY) return;
        String text = TextFile.shown(content);
        if (!mayMatch(text)) return;
        Document document = Document.storedOrBinary(file, format, content, NodeLimits.parsing());
        Map<String, String> keys = findKeys(document);
        for (Map.Entry<String, String> each : keys.entrySet())
            if (!receiver.test(new Match(each.getKey(), each.getValue(), null))) return;

        BiPredicate<Integer, String> isValue =
                keys.isEmpty() ? (number, line) -> false : findValueLines(document, keys.keySet());
        Set<String> names =
                keys.keySet().stream().flatMap(NAME_END::splitAsStream).collect(Collectors.toSet());
        Iterator<String> lines = Secrets.mask(text).lines().iterator();
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next().strip();
            if (!isValue.test(number, line)
                    && matches(line)
                    && !isParent(line, names)
                    && !receiver.test(new Match(null, excerpt(line), number))) return;
        }
    }

    /** Avoids parsing most files. A key is joined from several places, but each word of it is in the text, unless that has escapes. */
    private boolean mayMatch(String text) {
        if (text.indexOf('\\') >= 0 || text.indexOf('&') >= 0) return true;
        String lowerCase = text.toLowerCase(Locale.ROOT);
        return words.stream().allMatch(lowerCase::contains);
    }

    /** A later document overrides an earlier one of the same profile. */
    private Map<String, String> findKeys(Document document) {
        Map<String, String> found = new LinkedHashMap<>();
        for (Part part : document.documents()) {
            String scope = part.scope();
            part.keys().forEach((key, value) -> {
                String shown = Secrets.mask(value);
                if (matches(key) || matches(shown) || matchesEntry(scope, key, shown))
                    found.put(qualify(scope, key), shown);
                else if (!found.isEmpty()) found.remove(qualify(scope, key));
            });
        }
        return found;
    }

    /** Returns whether the text is a key as results show it: {@code PROFILE:KEY}, or {@code KEY: VALUE} with the start of the value. */
    private boolean matchesEntry(String scope, String key, String value) {
        String name = qualify(scope, key);
        return (wanted.length() == name.length() || wanted.startsWith(": ", name.length()))
                && (name + ": " + value).toLowerCase(Locale.ROOT).startsWith(wanted);
    }

    private static String qualify(String scope, String key) {
        return scope.isEmpty() ? key : scope + ":" + key;
    }

    /** Selects the lines that have the values of these keys. If their positions are unknown, any line but a comment may. */
    private static BiPredicate<Integer, String> findValueLines(Document document, Set<String> keys) {
        Map<String, KeyOutline.Entry> entries = new HashMap<>();
        try {
            for (KeyOutline.Entry each : KeyOutline.of(document))
                entries.put(qualify(each.profile(), each.key()), each);
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.TOO_LARGE && e.code() != ErrorCode.INVALID_ARGUMENT) throw e;
            return (number, line) -> !COMMENT.matcher(line).lookingAt();
        }
        BitSet lines = new BitSet();
        entries.forEach((key, entry) -> {
            if (!keys.contains(key)) return;
            int last = entry.end().line() - (entry.end().column() == 1 ? 1 : 0);
            lines.set(entry.start().line(), Math.max(entry.start().line(), last) + 1);
        });
        return (number, line) -> lines.get(number);
    }

    /** Returns whether a line only opens or closes a parent of the keys that have these names. */
    private static boolean isParent(String line, Set<String> names) {
        if (names.isEmpty() || COMMENT.matcher(line).lookingAt()) return false;
        Matcher parent = PARENT.matcher(line);
        return parent.matches() && NAME_END.splitAsStream(parent.group(1)).allMatch(names::contains);
    }

    private String excerpt(String line) {
        if (line.length() <= EXCERPT_CHARS) return line;
        int match = line.toLowerCase(Locale.ROOT).indexOf(wanted);
        int start = Math.clamp(match - EXCERPT_CHARS / 4, 0, line.length() - EXCERPT_CHARS);
        return (start > 0 ? "…" : "")
                + line.substring(start, start + EXCERPT_CHARS)
                + (start + EXCERPT_CHARS < line.length() ? "…" : "");
    }
}
