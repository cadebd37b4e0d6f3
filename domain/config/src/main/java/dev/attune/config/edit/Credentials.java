package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The values of a content that {@link CredentialRule} takes for credentials. In plain text, these are lines of the form {@code NAME=value},
 * or the whole file if it has a private key. A comment {@code attune:plaintext KEY} exempts a key.
 */
public final class Credentials {
    /** The word of the comment that declares the value of a key public. */
    public static final String PUBLIC = "attune:plaintext";

    private static final Pattern DECLARATION = Pattern.compile(PUBLIC + "[ \\t]++(\\S++)");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?m)^[ \\t]*+(?:export )?([\\w.-]++)(?:=| = )([\"']?+)([^\\r\\n]++)");

    private final Document content;
    private final Set<Entry> entries;

    /** @param key the name of the file, if all of it is one credential */
    private record Entry(String key, String value) {}

    private Credentials(Document content, Set<Entry> entries) {
        this.content = content;
        this.entries = entries;
    }

    /** Returns the credentials that a content has in plaintext. */
    public static Credentials find(Document content) {
        Set<Entry> found = new LinkedHashSet<>();
        String text = content.text();
        if (text.startsWith(SecretSyntax.MARK)) return new Credentials(content, found);
        for (Part part : content.documents())
            part.keys().forEach((key, value) -> {
                if (CredentialRule.matches(key, value)) found.add(new Entry(key, value));
            });
        if (isPrivateKey(content)) found.add(new Entry(content.file(), text));
        else if (content.format() == Format.TEXT)
            for (Matcher line = ASSIGNMENT.matcher(text); line.find(); )
                if (isCredential(line)) found.add(toEntry(line));
        if (!found.isEmpty()) {
            Set<String> exempt = DECLARATION
                    .matcher(text)
                    .results()
                    .map(each -> each.group(1))
                    .collect(Collectors.toSet());
            found.removeIf(each -> exempt.contains(each.key));
        }
        return new Credentials(content, found);
    }

    private static boolean isPrivateKey(Document content) {
        return content.format() == Format.TEXT
                && CredentialRule.hasPrivateKey(content.text())
                && !SecretMarks.isSecret(content.text());
    }

    private static boolean isCredential(Matcher line) {
        String rest = line.group(3);
        int quote = line.group(2).isEmpty() ? rest.indexOf(" #") : rest.indexOf(line.group(2));
        return !SecretMarks.isSecret(rest)
                && CredentialRule.matches(line.group(1), quote < 0 ? rest : rest.substring(0, quote));
    }

    private static Entry toEntry(MatchResult line) {
        return new Entry(line.group(1), line.group(2) + line.group(3));
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the keys, in the order of the file. */
    public List<String> keys() {
        return entries.stream().map(Entry::key).distinct().toList();
    }

    /** Returns those that another content does not have with the same key and value. */
    public Credentials without(Credentials other) {
        Set<Entry> rest = new LinkedHashSet<>(entries);
        rest.removeAll(other.entries);
        return new Credentials(content, rest);
    }

    /** Returns the keys for which another content has no secret. */
    public List<String> listNotSecretIn(Document other) {
        if (SecretSyntax.isEncryptedFile(other.text())) return List.of();
        Set<String> keys = new LinkedHashSet<>(keys());
        for (Part part : other.documents())
            part.keys().forEach((key, value) -> {
                if (SecretMarks.isSecret(value)) keys.remove(key);
            });
        if (other.format() == Format.TEXT)
            for (Matcher line = ASSIGNMENT.matcher(other.text()); line.find(); )
                if (SecretMarks.isSecret(line.group(3))) keys.remove(line.group(1));
        return List.copyOf(keys);
    }

    /** Returns the content with a mark before each credential. */
    public Bytes mark() {
        return !isEmpty() && isPrivateKey(content)
                ? SecretMarks.markWholeFile(content.bytes(), false)
                : replace(value -> SecretSyntax.MARK + value);
    }

    /** Returns the content with the result of a function in place of each credential. */
    public Bytes replace(UnaryOperator<String> change) {
        if (isEmpty()) return content.bytes();
        if (content.format() != Format.TEXT)
            return KeyEdits.mapped(
                    content, (key, value) -> entries.contains(new Entry(key, value)) ? change.apply(value) : value);
        String text = isPrivateKey(content)
                ? change.apply(content.text())
                : ASSIGNMENT.matcher(content.text()).replaceAll(line -> {
                    Entry entry = toEntry(line);
                    String start = line.group().substring(0, line.start(2) - line.start());
                    return Matcher.quoteReplacement(
                            entries.contains(entry) ? start + change.apply(entry.value) : line.group());
                });
        return Documents.read(content.bytes()).encoded(text);
    }
}
