package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.TextFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in the secrets that a content only names, with a mark and no value. A file in Git can thus leave its values on the server. */
public final class NamedSecrets {
    private static final String MARK = SecretSyntax.MARK;
    private static final Pattern BARE_MARK = Pattern.compile("(?m)(?<![${])\\{secret}(?=[\"'<]|$)");
    private static final Pattern LINE = Pattern.compile("(?m)^(.*?)(?<![${])\\{secret}$");

    private NamedSecrets() {}

    /** Returns whether a content may name a secret. A result of false is certain. */
    public static boolean mayOccurIn(Bytes content) {
        return SecretSyntax.mayHaveMark(content)
                && BARE_MARK.matcher(TextFile.shown(content)).find();
    }

    /** Returns the keys of a content that have a mark and no value. */
    public static List<String> list(Document content) {
        if (content.keys() == null)
            return LINE.matcher(content.text())
                    .results()
                    .map(line -> SecretLines.toName(line.group(1)))
                    .filter(name -> !name.isEmpty())
                    .toList();
        return content.documents().stream()
                .flatMap(part -> part.keys().entrySet().stream())
                .filter(each -> each.getValue().equals(MARK))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the content with the current value of each named secret. A current value in plaintext gets a mark.
     *
     * @param address the file as commands name it
     * @throws AttuneException {@code FAILED_PRECONDITION} if the current content has no value for one of them
     */
    public static Bytes fill(String address, Document current, Format format, Bytes content) {
        String text = TextFile.shown(content);
        if (text.strip().equals(MARK)) return SecretMarks.markWholeFile(current.bytes(), format == Format.BINARY);
        if (text.startsWith(MARK) || format == Format.BINARY) return content;
        if (!format.hasKeys()) return fillLines(address, current, content);
        Document given;
        try {
            given = Document.stored(current.file(), format, content, current.limits());
        } catch (InvalidDocumentException e) {
            // The encryption reports it, without quoting a secret.
            return content;
        }
        return fillKeys(address, current, given);
    }

    private static Bytes fillKeys(String address, Document current, Document given) {
        KeyEdits.requireAffordable(list(given).size(), given.bytes().size());
        Map<String, Map<String, String>> stored = SecretComparison.groupByProfile(current);
        Document result = given;
        for (var profile : SecretComparison.groupByProfile(given).entrySet()) {
            String scope = profile.getKey();
            Map<String, String> values = stored.getOrDefault(scope, Map.of());
            for (var each : profile.getValue().entrySet()) {
                if (!each.getValue().equals(MARK)) continue;
                String key = each.getKey();
                String value = values.get(key);
                if (value == null || (!SecretMarks.isSecret(value) && value.contains("${")))
                    throw refuse(
                            key,
                            "has no value on the server",
                            "attune set " + address + " " + key + (scope.isEmpty() ? "" : " --profile " + scope)
                                    + " --secret -f -");
                requireSameElement(key, values, profile.getValue());
                String secret = SecretMarks.isSecret(value) ? value : MARK + value;
                // An alias in YAML changes with its anchor.
                result = KeyEdits.apply(
                        result,
                        new KeyEdit(key, secret, LiteralType.STRING, scope),
                        (alias, now) -> now.equals(secret));
            }
        }
        return result.bytes();
    }

    /** Fails if a key is in a list, and its position may now belong to another element. */
    static void requireSameElement(String key, Map<String, String> stored, Map<String, String> given) {
        if (!listSiblings(stored, key).equals(listSiblings(given, key)))
            throw refuse(
                    key,
                    "is in a list element that has changed or moved",
                    "the secret in a key outside the list, and a placeholder that refers to it");
    }

    /** Returns the plaintext values of the list element that a key is in; none outside a list. */
    private static Map<String, String> listSiblings(Map<String, String> values, String key) {
        String element = key.substring(0, key.lastIndexOf(']') + 1);
        Map<String, String> siblings = new LinkedHashMap<>();
        if (element.isEmpty()) return siblings;
        values.forEach((name, value) -> {
            if (name.startsWith(element)
                    && !name.equals(key)
                    && !ForeignCiphers.isForeign(value)
                    && !SecretMarks.isSecret(value)) siblings.put(name, value);
        });
        return siblings;
    }

    private static Bytes fillLines(String address, Document current, Bytes content) {
        SecretLines stored = new SecretLines(current.text());
        TextFile decoded = Documents.read(content);
        return decoded.encoded(LINE.matcher(decoded.text()).replaceAll(line -> {
            String secret = stored.findSecret(line.group(1))
                    .orElseThrow(() -> refuse(
                            SecretLines.toName(line.group(1)),
                            "has no value on the server, or several",
                            "write the value after the mark once, with attune edit " + address));
            return Matcher.quoteReplacement(line.group(1) + secret);
        }));
    }

    private static AttuneException refuse(String key, String problem, String expected) {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION, "The secret " + key + " " + problem + " (expected: " + expected + ")");
    }
}
