package dev.attune.http;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import java.util.HexFormat;
import java.util.List;

/** Formats the warnings and notes of a request as the headers of its response. */
final class WarningHeaders {
    // By default, nginx answers 502 if all headers together exceed 4 KiB.
    private static final int HEADERS_LENGTH_MAX = 3000;
    private static final int NOTES_LENGTH_MAX = 1500;
    private static final int ESCAPED_NOTE_LENGTH_MAX = 1200;

    private WarningHeaders() {}

    /** @param withNotes whether the route declares {@link ApiHeader#WARNING} */
    static Reply addTo(Reply reply, RequestWarnings warnings, boolean withNotes) {
        if (reply.status() >= 400) return reply;
        List<CodedWarning> coded = warnings.list();
        Reply described = reply;
        for (long each : warnings.listWrites())
            described = described.header(ApiHeader.WRITE.fieldName(), Long.toString(each));
        if (withNotes) described = addNotes(described, warnings.listNotes());
        // The API also promises this warning as a note.
        for (CodedWarning each : coded)
            if (each.code().equals(WarningCode.NODE_UNREACHABLE.word())) described = addNote(described, each.message());
        return coded.isEmpty() ? described : addCoded(described, warnings);
    }

    /** The notes that do not fit are counted. The first one is always sent. */
    private static Reply addNotes(Reply reply, List<String> notes) {
        Reply described = reply;
        for (int i = 0; i < notes.size(); i++) {
            Reply longer = addNote(described, notes.get(i));
            if (i > 0 && measure(longer) - measure(reply) > NOTES_LENGTH_MAX)
                return addNote(described, "Notes omitted: " + (notes.size() - i) + " or more");
            described = longer;
        }
        return described;
    }

    private static int measure(Reply reply) {
        return reply.headers().stream()
                .mapToInt(each -> each.getKey().length() + each.getValue().length())
                .sum();
    }

    /** A note is never shortened, so a long one does without escapes, which take six characters each. */
    private static Reply addNote(Reply reply, String note) {
        String escaped = escape(note);
        return reply.header(
                ApiHeader.WARNING.fieldName(),
                escaped.length() <= ESCAPED_NOTE_LENGTH_MAX ? escaped : note.replaceAll("[^ -~]", "?"));
    }

    /** A long list is shortened, but keeps every code. */
    private static Reply addCoded(Reply reply, RequestWarnings warnings) {
        int room = HEADERS_LENGTH_MAX - measure(reply);
        String header = encode(warnings.list());
        for (int count = RequestWarnings.PER_CODE_MAX / 2; count > 0 && header.length() > room; count /= 2)
            header = encode(warnings.list(count, RequestWarnings.MESSAGE_LENGTH_MAX));
        for (int length = RequestWarnings.MESSAGE_LENGTH_MAX / 2; length > 0 && header.length() > room; length /= 2)
            header = encode(warnings.list(1, length));
        return reply.header(CodedWarning.HEADER, header);
    }

    private static String encode(List<CodedWarning> warnings) {
        return escape(Json.write(warnings).toUtf8());
    }

    /** Returns printable ASCII, with the escapes of JSON for all other characters. */
    private static String escape(String text) {
        StringBuilder ascii = new StringBuilder();
        text.chars().forEach(each -> {
            if (each >= ' ' && each <= '~') ascii.append((char) each);
            else ascii.append("\\u").append(HexFormat.of().toHexDigits((char) each));
        });
        return ascii.toString();
    }
}
