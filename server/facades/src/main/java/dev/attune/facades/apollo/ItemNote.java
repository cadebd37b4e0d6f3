package dev.attune.facades.apollo;

import dev.attune.config.edit.EditOutput;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Part;
import dev.attune.config.settings.FileSettings;
import dev.attune.facades.TagAttributes;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.FreeText;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The comment and type of an item. In a properties file they are a comment line, so drafts and releases include them. Clients get other
 * files byte for byte, so the note of their only item is in the file's tags.
 */
record ItemNote(String comment, int type) {
    static final ItemNote NONE = new ItemNote("", 0);

    private static final TagAttributes TAGS = new TagAttributes("apollo.");
    private static final String PREFIX = "# apollo-item ";
    private static final Pattern LINE = Pattern.compile("(?<![^\r\n])" + PREFIX + "(\\{[^\r\n]*+)(\r\n|\n|\r)?");

    static ItemNote of(JsonNode item) {
        return new ItemNote(item.path("comment").asString(""), item.path("type").asInt(0));
    }

    /** Returns the note of a file that is not a properties file. */
    static ItemNote readTags(FileSettings settings, String cluster) {
        Map<String, String> attributes = TAGS.read(settings);
        String type = attributes.getOrDefault("type." + cluster, "");
        return new ItemNote(
                attributes.getOrDefault("comment." + cluster, ""),
                type.matches("[0-9]{1,9}") ? Integer.parseInt(type) : 0);
    }

    FileSettings writeTags(FileSettings settings, String cluster) {
        Map<String, String> attributes = TAGS.read(settings);
        attributes.put("comment." + cluster, comment);
        attributes.put("type." + cluster, type == 0 ? "" : Integer.toString(type));
        return TAGS.write(settings, attributes, TAGS.listOtherTags(settings));
    }

    ObjectNode toItem(String key, String value) {
        return Json.object()
                .put("key", key)
                .put("value", value)
                .put("comment", comment)
                .put("type", type);
    }

    /** Returns the notes of a properties file by key. */
    static Map<String, ItemNote> readAll(Bytes content) {
        Map<String, ItemNote> notes = new HashMap<>();
        LINE.matcher(TextFile.shown(content))
                .results()
                .map(ItemNote::parse)
                .forEach(each -> notes.put(each.path("key").asString(""), of(each)));
        return notes;
    }

    private static JsonNode parse(MatchResult line) {
        try {
            return Json.tree(Bytes.utf8(line.group(1)));
        } catch (AttuneException e) {
            // A line that is not valid JSON is an ordinary comment.
            return Json.object();
        }
    }

    /** Returns the content with this note for the key. Fails with {@code FAILED_PRECONDITION} if that would change a value. */
    Bytes writeTo(String file, Bytes content, String key) {
        FreeText.requireNoSecret("comment", comment);
        if (equals(readAll(content).getOrDefault(key, NONE))) return content;
        TextFile decoded = Documents.read(content);
        String others = LINE.matcher(decoded.text())
                .replaceAll(line ->
                        parse(line).path("key").asString("").equals(key) ? "" : Matcher.quoteReplacement(line.group()));
        String end = decoded.lineEnd();
        String line = equals(NONE) ? "" : format(key, Bytes.utf8(decoded.text()).equals(content)) + end;
        // After a trailing backslash or a document separator, the line needs an empty line before it.
        for (String gap : List.of(others.isEmpty() || others.endsWith(end) ? "" : end, end + end)) {
            Bytes result = decoded.encoded(others + gap + line);
            if (readKeys(file, result).equals(readKeys(file, content))) return result;
        }
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION, "comment, type: cannot be stored without changing a value of " + file);
    }

    private String format(String key, boolean utf8) {
        EditOutput.FILE.requireSize(comment.length());
        String json = Json.object()
                .put("key", key)
                .put("comment", comment)
                .put("type", type)
                .toString();
        return PREFIX
                + EditOutput.FILE.escape(json, (c, i) -> {
                    // A brace could start a secret mark or a placeholder.
                    boolean plain = i == 0 || (c != '{' && (c <= '~' || (utf8 && Character.isLetter(c))));
                    return plain ? null : "\\u" + HexFormat.of().toHexDigits(c);
                });
    }

    private static List<Map<String, String>> readKeys(String file, Bytes content) {
        return Document.stored(file, content, NodeLimits.parsing()).documents().stream()
                .map(Part::keys)
                .toList();
    }
}
