package dev.attune.model.text;

import dev.attune.model.Bytes;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * The decoded text of a file, with its encoding.
 *
 * <p>Supports UTF-8 with or without a byte order mark, UTF-16 with one, and the encoding that an XML declaration names.
 * Any other input is refused with its position and a remedy; the encoding is never guessed. The byte order mark is not
 * part of the text.
 */
public final class TextFile {
    private static final char MARK = '\ufeff';
    private static final String SAVE = "save the file as UTF-8, as iconv -f ENCODING -t UTF-8 FILE does";

    private final String text;
    private final Charset charset;
    private final boolean marked;

    private TextFile(String text, Charset charset, boolean marked) {
        this.text = text;
        this.charset = charset;
        this.marked = marked;
    }

    /**
     * Decodes a file.
     *
     * @throws UnreadableTextException with the position of the first invalid character
     */
    public static TextFile of(Bytes bytes) {
        return of("", bytes);
    }

    /**
     * Decodes any bytes for display and JSON, replacing invalid input. A UTF-8 byte order mark is kept, because the
     * file's length and hash include it.
     */
    public static String shown(Bytes bytes) {
        try {
            TextFile file = of(bytes);
            return file.marked && file.charset.equals(StandardCharsets.UTF_8) ? bytes.toUtf8() : file.text;
        } catch (UnreadableTextException e) {
            return bytes.toUtf8();
        }
    }

    /**
     * Decodes a local file, such as an option or key file.
     *
     * @param name the file name for error messages
     * @throws UnreadableTextException as {@link #of} does
     */
    public static String read(String name, byte[] bytes) {
        return of(name, Bytes.wrap(bytes)).text;
    }

    /**
     * Returns the secret on the only line of a file, trimmed. Error messages never contain the secret.
     *
     * @param name the file name for error messages
     * @throws UnreadableTextException if there is no secret, or it cannot be sent as a credential
     */
    public static String secret(String name, byte[] bytes) {
        return secret(name, read(name, bytes));
    }

    /**
     * Validates and trims a secret that is given as a string.
     *
     * @param name the name for error messages
     * @throws UnreadableTextException as {@link #secret(String, byte[])} does
     */
    public static String secret(String name, String value) {
        int from = 0;
        int to = value.length();
        while (from < to && isBlank(value.charAt(from))) from++;
        while (to > from && isBlank(value.charAt(to - 1))) to--;
        if (from == to) throw new UnreadableTextException(name, 0, 0, "is empty (expected: one line)");
        for (int i = from; i < to; i++) {
            char c = value.charAt(i);
            if (c == '\n' || c == '\r')
                throw at(name, value, i, "goes on after its first line (expected: one line, nothing else)");
            if (c < ' ' || c > '~')
                throw at(name, value, i, "a character that no credential has (expected: letters, digits and signs)");
        }
        return value.substring(from, to);
    }

    private static boolean isBlank(char c) {
        return c == MARK || c == '\u200b' || Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    /** Returns the decoded text. */
    public String text() {
        return text;
    }

    /** Returns the line ending of the first line, or a line feed if there is only one line. */
    public String lineEnd() {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '\n') return "\n";
            if (text.charAt(i) == '\r') return text.startsWith("\r\n", i) ? "\r\n" : "\r";
        }
        return "\n";
    }

    /**
     * Encodes a changed text with this file's encoding and byte order mark.
     *
     * @throws UnreadableTextException with the position of a character that the encoding lacks
     */
    public Bytes encoded(String changed) {
        if (charset.equals(StandardCharsets.UTF_8)) return Bytes.utf8(marked ? MARK + changed : changed);
        try {
            ByteBuffer out = charset.newEncoder().encode(CharBuffer.wrap(marked ? MARK + changed : changed));
            byte[] bytes = new byte[out.remaining()];
            out.get(bytes);
            return Bytes.wrap(bytes);
        } catch (CharacterCodingException e) {
            int offset = 0;
            var encoder = charset.newEncoder();
            while (offset < changed.length()) {
                int next = changed.offsetByCodePoints(offset, 1);
                if (!encoder.canEncode(changed.subSequence(offset, next))) break;
                offset = next;
            }
            throw at("", changed, offset, "a character that " + charset + " does not have (expected: " + SAVE + ")");
        }
    }

    private static TextFile of(String name, Bytes bytes) {
        // Every byte order mark starts with zero or a byte outside ASCII.
        if (!bytes.isEmpty() && bytes.at(0) <= 0) {
            if (starts(bytes, 0xff, 0xfe, 0, 0) || starts(bytes, 0, 0, 0xfe, 0xff))
                throw new UnreadableTextException(name, 1, 1, "UTF-32 (expected: " + SAVE + ")");
            if (starts(bytes, 0xef, 0xbb, 0xbf)) return decoded(name, bytes, 3, StandardCharsets.UTF_8);
            if (starts(bytes, 0xff, 0xfe)) return decoded(name, bytes, 2, StandardCharsets.UTF_16LE);
            if (starts(bytes, 0xfe, 0xff)) return decoded(name, bytes, 2, StandardCharsets.UTF_16BE);
        }
        if (looksLikeUtf16(bytes))
            throw new UnreadableTextException(
                    name, 1, 1, "looks like UTF-16 without a byte order mark (expected: " + SAVE + ")");
        Charset declared = Declaration.charset(name, bytes);
        if (declared.equals(StandardCharsets.UTF_8) || Declaration.isWrong(declared, bytes))
            return decoded(name, bytes, 0, StandardCharsets.UTF_8);
        return decoded(name, bytes, 0, declared);
    }

    private static boolean starts(Bytes bytes, int... with) {
        if (bytes.size() < with.length) return false;
        for (int i = 0; i < with.length; i++) if ((bytes.at(i) & 0xff) != with[i]) return false;
        return true;
    }

    /** In UTF-16 text that is mostly ASCII, every second byte is zero. Other text never has that many zeros. */
    private static boolean looksLikeUtf16(Bytes bytes) {
        int[] zeros = new int[2];
        for (int i = 0; i < bytes.size(); i++) if (bytes.at(i) == 0) zeros[i & 1]++;
        int most = Math.max(zeros[0], zeros[1]);
        return most > 0 && Math.min(zeros[0], zeros[1]) == 0 && most >= bytes.size() / 4;
    }

    private static TextFile decoded(String name, Bytes bytes, int mark, Charset charset) {
        if (charset.equals(StandardCharsets.UTF_8)) {
            // Without a replacement character the input was valid, and needs no buffer of twice its size.
            String text = new String(bytes.unsafeArray(), mark, bytes.size() - mark, charset);
            if (text.indexOf('\ufffd') < 0) return new TextFile(text, charset, mark > 0);
        }
        CharBuffer out = CharBuffer.allocate(bytes.size() - mark);
        if (decode(bytes, mark, charset, out)) return new TextFile(out.toString(), charset, mark > 0);
        String hint = mark == 0 && charset.equals(StandardCharsets.UTF_8) ? "" : ", as it says it is";
        throw at(name, out, out.length(), "not " + charset + hint + " (expected: " + SAVE + ")");
    }

    /**
     * Decodes into {@code out}, and returns whether the input was valid. If not, {@code out} holds the text before the
     * first error.
     */
    static boolean decode(Bytes bytes, int from, Charset charset, CharBuffer out) {
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        CoderResult result = decoder.decode(ByteBuffer.wrap(bytes.unsafeArray()).position(from), out, true);
        if (!result.isError()) result = decoder.flush(out);
        out.flip();
        return !result.isError();
    }

    private static UnreadableTextException at(String name, CharSequence text, int offset, String problem) {
        int line = 1;
        int start = 0;
        for (int i = 0; i < offset; i++) {
            boolean feed = text.charAt(i) == '\n';
            if (feed || text.charAt(i) == '\r' && (i + 1 == text.length() || text.charAt(i + 1) != '\n')) {
                line++;
                start = i + 1;
            }
        }
        return new UnreadableTextException(name, line, offset - start + 1, problem);
    }
}
