package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Placeholders;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Leaves the secrets without a value out of a content, because a program would take the empty text for the password. */
public final class WithheldSecrets {
    private static final Pattern LINE = Pattern.compile("[^\r\n]++(?:\r\n|\r|\n)?");

    private WithheldSecrets() {}

    /** Returns whether a content is one secret without a value. */
    public static boolean isWholeFile(Bytes content) {
        String text = TextFile.shown(content);
        return SecretSyntax.isEncryptedFile(text) && SecretSyntax.hasUnset(text);
    }

    /**
     * Returns the content without those keys. Plain text loses their lines.
     *
     * @param references the values of the content's references to other files
     * @throws dev.attune.model.AttuneException if a key cannot be removed alone, or there are too many
     */
    public static Bytes remove(Document content, Map<String, String> references) {
        if (content.keys() == null)
            return Documents.read(content.bytes())
                    .encoded(LINE.matcher(content.text())
                            .replaceAll(line ->
                                    SecretSyntax.hasUnset(line.group()) ? "" : Matcher.quoteReplacement(line.group())));
        Document result = content;
        int edits = 0;
        for (int i = content.documents().size() - 1; i >= 0; i--) {
            List<String> keys = listKeys(content.documents().get(i), references);
            edits += keys.size();
            KeyEdits.requireAffordable(edits, content.bytes().size());
            // The removal of a list element renumbers the later ones.
            Collections.reverse(keys);
            for (String key : keys) result = new DocumentEditor(result, i, (other, value) -> false).remove(key);
        }
        return result.bytes();
    }

    private static List<String> listKeys(Part part, Map<String, String> references) {
        List<String> keys = new ArrayList<>();
        part.keys().forEach((key, value) -> {
            if (SecretSyntax.hasUnset(Placeholders.filled(value, references))) keys.add(key);
        });
        return keys;
    }
}
