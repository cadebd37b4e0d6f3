package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of a content under its key, in any profile. In plain text, it is the rest of a line that starts with {@code NAME=} or {@code NAME:}. */
public record NamedValue(String key, String value) {
    static final Pattern LINE =
            Pattern.compile("(?m)^([ \\t]*+(?:export[ \\t]++)?([A-Za-z_][\\w.-]*+)[ \\t]*+[=:][ \\t]*+)(.*+)$");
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

    /** Returns the content with the result of a function in place of each of these values. */
    public static Bytes replace(Document content, Set<NamedValue> selected, Function<NamedValue, String> change) {
        BinaryOperator<String> replace = (key, value) -> {
            NamedValue each = new NamedValue(key, value);
            return selected.contains(each) ? change.apply(each) : value;
        };
        if (content.keys() != null) return KeyEdits.mapped(content, replace);
        return Documents.read(content.bytes())
                .encoded(LINE.matcher(content.text())
                        .replaceAll(line ->
                                Matcher.quoteReplacement(line.group(1) + replace.apply(line.group(2), line.group(3)))));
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

    /** Returns whether the value is, or belongs to, an element of a list. */
    public boolean isInList() {
        return key.indexOf('[') >= 0 && INDEX.matcher(key).find();
    }
}
