package dev.attune.model.text;

import dev.attune.model.Bytes;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the encoding from the XML declaration of a file. */
final class Declaration {
    private static final int LENGTH_MAX = 200;
    private static final String START = "<?xml";
    private static final Bytes START_BYTES = Bytes.utf8(START);
    private static final Pattern ENCODING = Pattern.compile(
            "<\\?xml\\s[^>]*?\\sencoding\\s*=\\s*[\"']([A-Za-z][A-Za-z0-9._-]*)[\"'][^>]*>.*", Pattern.DOTALL);

    private Declaration() {}

    /** Returns the declared charset, or UTF-8 if none is declared. */
    static Charset charset(String name, Bytes bytes) {
        if (!bytes.startsWith(START_BYTES)) return StandardCharsets.UTF_8;
        byte[] head = Arrays.copyOf(bytes.unsafeArray(), Math.min(bytes.size(), LENGTH_MAX));
        Matcher matcher = ENCODING.matcher(new String(head, StandardCharsets.ISO_8859_1));
        if (!matcher.matches()) return StandardCharsets.UTF_8;
        String declared = matcher.group(1);
        if (!Charset.isSupported(declared))
            throw new UnreadableTextException(
                    name,
                    1,
                    matcher.start(1) + 1,
                    "encoding: " + declared + " is not known here (expected: save the file as UTF-8 and declare that)");
        Charset charset = Charset.forName(declared);
        // The declaration was readable as ASCII, so the file cannot be in an encoding that is incompatible with ASCII.
        boolean fits = START.equals(new String(START.getBytes(StandardCharsets.US_ASCII), charset));
        return fits ? charset : StandardCharsets.UTF_8;
    }

    /**
     * Returns whether the bytes are UTF-8 despite the declaration, as happens when an editor saves every file as UTF-8.
     * Text in another multi-byte encoding may form a two-byte UTF-8 sequence by accident, but not a three-byte one.
     * Non-ASCII text in a single-byte encoding is hardly ever valid UTF-8.
     */
    static boolean isWrong(Charset declared, Bytes bytes) {
        CharBuffer out = CharBuffer.allocate(bytes.size());
        if (!TextFile.decode(bytes, 0, StandardCharsets.UTF_8, out) || out.length() == bytes.size()) return false;
        return declared.newEncoder().maxBytesPerChar() == 1 || out.chars().anyMatch(c -> c >= 0x800);
    }
}
