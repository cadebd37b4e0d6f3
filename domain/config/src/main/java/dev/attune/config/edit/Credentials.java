package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the values of a content that {@link CredentialRule} takes for credentials, and those that are only partly encrypted. A comment {@code attune:plaintext KEY} exempts a key. */
public final class Credentials {
    /** The word of the comment that declares the value of a key public. */
    public static final String PUBLIC = "attune:plaintext";

    private static final Pattern DECLARATION = Pattern.compile(PUBLIC + "[ \\t]++(\\S++)");
    private static final List<String> PAIR_NAMES = List.of(".name", ".key", "@name", "@key");
    // These are written in any format without escapes.
    private static final String HIDDEN = "{sealed:hidden}";
    private static final String HIDDEN_NEW = "{sealed:new}";

    private Credentials() {}

    /** Returns the credentials in plaintext, in the order of the file. Plain text with a private key is one value, under the file's name. */
    public static Set<NamedValue> find(Document content) {
        Set<NamedValue> found = new LinkedHashSet<>();
        if (isPrivateKey(content)) found.add(new NamedValue(content.file(), content.text()));
        else if (content.keys() == null) {
            if (content.format() != Format.BINARY)
                for (NamedValue each : NamedValue.listLines(content))
                    if (CredentialRule.matchesLine(content.file(), each.key(), each.value())) found.add(each);
        } else
            for (var part : content.documents())
                part.keys().forEach((key, value) -> {
                    if (CredentialRule.matches(content.file(), key, value)
                            || findPairName(part.keys(), key)
                                    .filter(name -> CredentialRule.matches(content.file(), name, value))
                                    .isPresent()) found.add(new NamedValue(key, value));
                });
        removePublic(content, found);
        return found;
    }

    /** Returns the name that stands beside a value, as in {@code {name: DB_PASSWORD, value: x}} or {@code <entry key="password">x</entry>}. */
    private static Optional<String> findPairName(Map<String, String> keys, String key) {
        boolean element = key.endsWith("]") || key.endsWith("entry") || key.endsWith("property");
        if (!element && !key.endsWith("value")) return Optional.empty();
        String parent = element ? key : key.substring(0, Math.max(0, key.length() - ".value".length()));
        return PAIR_NAMES.stream()
                .map(name -> keys.get(parent + name))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static void removePublic(Document content, Collection<NamedValue> found) {
        if (found.isEmpty()) return;
        Set<String> exempt = DECLARATION
                .matcher(content.text())
                .results()
                .map(each -> each.group(1))
                .collect(Collectors.toSet());
        found.removeIf(each -> exempt.contains(each.key()));
    }

    /** Returns the credentials of a properties file that a later line with the same key overrides, by their offsets in the text. */
    public static Map<Integer, NamedValue> findOverridden(Document content) {
        Map<Integer, NamedValue> found = new TreeMap<>();
        if (content.format() != Format.PROPERTIES) return found;
        for (var part : content.documents()) {
            String text = content.text().substring(part.start(), part.end());
            // Most files have a key for each line that is no comment.
            if (countLines(text) <= part.keys().size()) continue;
            Map<String, MatchResult> last = new LinkedHashMap<>();
            NamedValue.LINE.matcher(text).results().forEach(line -> {
                MatchResult earlier = last.put(line.group(2), line);
                if (earlier != null && CredentialRule.matches(content.file(), earlier.group(2), earlier.group(3)))
                    found.put(part.start() + earlier.start(3), new NamedValue(earlier.group(2), earlier.group(3)));
            });
        }
        removePublic(content, found.values());
        return found;
    }

    /** Counts the lines that are neither empty nor comments, without the copies of {@link String#lines}. */
    private static int countLines(String text) {
        int count = 0;
        for (int i = 0; i < text.length(); i++)
            if ((i == 0 || text.charAt(i - 1) == '\n' || text.charAt(i - 1) == '\r')
                    && "#\r\n".indexOf(text.charAt(i)) < 0) count++;
        return count;
    }

    private static Document maskOverridden(Document content) {
        Map<Integer, NamedValue> overridden = findOverridden(content);
        if (overridden.isEmpty()) return content;
        List<TextEdit> masks = new ArrayList<>();
        overridden.forEach((start, each) ->
                masks.add(new TextEdit(start, start + each.value().length(), SecretSyntax.MASK)));
        return content.withContent(Bytes.utf8(TextEdit.applyAll(masks, content.text())));
    }

    private static boolean isPrivateKey(Document content) {
        return content.format() == Format.TEXT
                && CredentialRule.hasPrivateKey(content.text())
                && !SecretMarks.isSecret(content.text());
    }

    /**
     * Returns the content with a mark before each of these values, which may be a result of {@link #find}.
     *
     * @param encrypt encrypts the texts of a value that a mark cannot cover, because it has ciphertexts or placeholders
     */
    public static Bytes mark(Document content, Set<NamedValue> selected, UnaryOperator<String> encrypt) {
        if (selected.contains(new NamedValue(content.file(), content.text())))
            return SecretMarks.markWholeFile(content.bytes(), false);
        boolean hasKeys = content.keys() != null;
        return NamedValue.replace(
                content,
                selected,
                each -> each.isSecret()
                                || (hasKeys
                                        && !SecretSyntax.isLiteral(each.value())
                                        && SecretValues.hasPlaceholder(each.value()))
                        ? SecretValues.encrypt(each.value(), hasKeys, encrypt)
                        : SecretSyntax.MARK + each.value());
    }

    /** The two sides of a diff, with masks in place of their credentials. Encrypted values stay as they are. */
    public record Masked(String before, String after) {}

    /** Masks two versions of a file so that a changed credential still differs. */
    public static Masked mask(String file, Format format, String older, String newer, ParseLimits limits) {
        if (format == Format.BINARY) return new Masked(older, newer);
        return mask(parse(file, format, older, limits), parse(file, format, newer, limits));
    }

    /** Masks two versions of a text file. One that could not be parsed is given as binary. */
    public static Masked mask(Document older, Document newer) {
        Document before = maskOverridden(toText(older));
        Document after = maskOverridden(toText(newer));
        Set<NamedValue> known = findHidden(before);
        return new Masked(mask(before, known, known), mask(after, findHidden(after), known));
    }

    /** A local file can also have marked values, which are not encrypted yet. */
    private static Set<NamedValue> findHidden(Document content) {
        if (isOneSecret(content)) return Set.of(new NamedValue(content.file(), content.text()));
        Set<NamedValue> found = find(content);
        for (NamedValue each : NamedValue.list(content))
            if (each.value().contains(SecretSyntax.MARK) && !each.value().equals(SecretSyntax.MARK)) found.add(each);
        return found;
    }

    private static boolean isOneSecret(Document content) {
        return isPrivateKey(content) || content.text().startsWith(SecretSyntax.MARK);
    }

    private static Document parse(String file, Format format, String text, ParseLimits limits) {
        return Document.storedOrBinary(file, format, Bytes.utf8(text), limits);
    }

    /** An invalid content is searched line by line. */
    private static Document toText(Document content) {
        return content.format() == Format.BINARY
                ? parse(content.file(), Format.TEXT, TextFile.shown(content.bytes()), content.limits())
                : content;
    }

    private static String mask(Document content, Set<NamedValue> found, Set<NamedValue> known) {
        if (found.isEmpty()) return TextFile.shown(content.bytes());
        String text = known.containsAll(found) ? HIDDEN : HIDDEN_NEW;
        try {
            if (!isOneSecret(content))
                text = TextFile.shown(
                        NamedValue.replace(content, found, each -> known.contains(each) ? HIDDEN : HIDDEN_NEW));
        } catch (NotEditableException e) {
            // The position of a value is unknown, so the whole text is masked.
            text = HIDDEN + " (" + content.bytes().size() + " bytes)";
        }
        return text.replace(HIDDEN, SecretSyntax.MASK).replace(HIDDEN_NEW, SecretSyntax.MASK + " (new secret)");
    }
}
