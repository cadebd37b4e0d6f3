package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of a content under its key, in any profile. In plain text, it is the rest of a line that starts with {@code NAME=} or {@code NAME:}. */
public record NamedValue(String key, String value) {
    private static final String ASSIGNMENT = "[ \\t]*+(?:export[ \\t]++)?([A-Za-z_][\\w.-]*+)[ \\t]*+[=:][ \\t]*+";
    static final Pattern LINE = Pattern.compile("(?m)^(" + ASSIGNMENT + ")(.*+)$");
    /** Also matches another line from its first ciphertext on, without a name. */
    private static final Pattern LINE_OR_SECRET = Pattern.compile("(?m)^(" + ASSIGNMENT + "|.*?(?=\\{sealed:))(.*+)$");

    private static final Pattern INDEX = Pattern.compile("\\[\\d++]");

    public static List<NamedValue> list(Document content) {
        List<NamedValue> values = new ArrayList<>();
        if (content.keys() != null)
            content.documents()
                    .forEach(part -> part.keys().forEach((key, value) -> values.add(new NamedValue(key, value))));
        else if (content.format() != Format.BINARY)
            LINE.matcher(content.text())
                    .results()
                    .forEach(line -> values.add(new NamedValue(line.group(2), line.group(3))));
        return values;
    }

    /** Returns the values of a file without keys, and the secrets of its other lines under the name of the file. */
    static List<NamedValue> listLines(Document content) {
        return LINE_OR_SECRET
                .matcher(content.text())
                .results()
                .map(line -> toValue(content, line))
                .toList();
    }

    private static NamedValue toValue(Document content, MatchResult line) {
        return new NamedValue(Objects.requireNonNullElse(line.group(2), content.file()), line.group(3));
    }

    /** Returns the content with the result of a function in place of each of these values. */
    public static Bytes replace(Document content, Set<NamedValue> selected, Function<NamedValue, String> change) {
        Function<NamedValue, String> replace = each -> selected.contains(each) ? change.apply(each) : each.value();
        if (content.keys() != null)
            return KeyEdits.mapped(content, (key, value) -> replace.apply(new NamedValue(key, value)));
        return Documents.read(content.bytes())
                .encoded(LINE_OR_SECRET
                        .matcher(content.text())
                        .replaceAll(line ->
                                Matcher.quoteReplacement(line.group(1) + replace.apply(toValue(content, line)))));
    }

    public boolean isSecret() {
        return SecretMarks.isSecret(value);
    }

    /**
     * Returns what all spellings of the key have in common, such as {@code pay.apiKey}, {@code pay.api-key} and {@code PAY_API_KEY}: its letters
     * and digits in lower case. The elements of a list share their fields.
     */
    public String field() {
        StringBuilder field = new StringBuilder();
        (key.indexOf('[') < 0 ? key : INDEX.matcher(key).replaceAll(""))
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .forEach(each -> field.appendCodePoint(Character.toLowerCase(each)));
        return field.isEmpty() ? "-" : field.toString();
    }

    /** Returns the {@link #field} of the key's last name. */
    public String lastName() {
        return new NamedValue(key.substring(key.lastIndexOf('.') + 1), value).field();
    }

    /** Returns whether the value belongs to a pair of a name and a value in a list, so that its key says nothing about it. */
    public boolean isPairValue() {
        return isInList() && lastName().equals("value");
    }

    /** Returns whether the value is, or belongs to, an element of a list. */
    public boolean isInList() {
        return key.indexOf('[') >= 0 && INDEX.matcher(key).find();
    }
}
