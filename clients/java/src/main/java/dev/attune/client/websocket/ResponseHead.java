package dev.attune.client.websocket;

import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The status and headers of an HTTP response.
 *
 * @param headers the values by lower-case name. The values of a repeated header are joined with commas
 */
record ResponseHead(int status, Map<String, String> headers) {
    static final int BYTES_MAX = 64 * 1024;

    private static final Pattern FIRST_LINE = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})( .*)?", Pattern.DOTALL);

    /** Returns whether the text ends with the empty line after the headers. Fails early if it is not HTTP. */
    static boolean isWhole(CharSequence text) throws ProtocolException {
        int size = text.length();
        if (size <= 5 && !"HTTP/".startsWith(text.toString())) throw notHttp();
        if (size > BYTES_MAX) throw new ProtocolException("an answer's head has more than " + BYTES_MAX + " bytes");
        return size > 5
                && text.charAt(size - 1) == '\n'
                && text.charAt(text.charAt(size - 2) == '\r' ? size - 3 : size - 2) == '\n';
    }

    static ResponseHead parse(String text) throws ProtocolException {
        String[] lines = text.split("\r?\n", -1);
        Matcher first = FIRST_LINE.matcher(lines[0]);
        if (!first.matches()) throw notHttp();
        Map<String, String> headers = new HashMap<>();
        for (int i = 1; i < lines.length; i++) {
            int colon = lines[i].indexOf(':');
            if (colon < 0) continue;
            headers.merge(
                    lines[i].substring(0, colon).toLowerCase(Locale.ROOT),
                    lines[i].substring(colon + 1).strip(),
                    (earlier, later) -> earlier + "," + later);
        }
        return new ResponseHead(Integer.parseInt(first.group(1)), headers);
    }

    private static ProtocolException notHttp() {
        return new ProtocolException("does not answer in HTTP/1.1 (expected: an Attune server; does it need https?)");
    }

    /** Returns the value of a header, or an empty string if it is missing. */
    String header(String name) {
        return headers.getOrDefault(name, "");
    }
}
