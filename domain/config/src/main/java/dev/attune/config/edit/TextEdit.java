package dev.attune.config.edit;

import java.util.Comparator;
import java.util.List;

/** New content for the range {@code [from, to)} of a text. */
record TextEdit(int from, int to, String content) {

    String applyTo(String text) {
        return Splice.replace(text, from, to, content);
    }

    /** Applies replacements that refer to the same text. One that overlaps an earlier one is skipped, so the result must be verified. */
    static String applyAll(List<TextEdit> replacements, String text) {
        StringBuilder result = new StringBuilder();
        int position = 0;
        for (TextEdit each : replacements.stream()
                .sorted(Comparator.comparingInt(TextEdit::from))
                .toList()) {
            if (each.from < position) continue;
            result.append(text, position, each.from).append(each.content);
            position = each.to;
        }
        return result.append(text, position, text.length()).toString();
    }
}
