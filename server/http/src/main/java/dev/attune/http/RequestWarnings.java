package dev.attune.http;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The warnings of one request. A check adds its warning on the request's worker thread, and the protocol sends the list with a successful
 * response, so no write path can lose one. Equal warnings count once, because a write may be planned several times. Thread-safe.
 */
public final class RequestWarnings {
    private static final int PER_CODE_MAX = 100;
    private static final int MESSAGE_LENGTH_MAX = 1000;
    // By default, nginx answers 502 if all headers together exceed 4 KiB.
    private static final int HEADERS_LENGTH_MAX = 3000;
    private static final String OMITTED = "More warnings of this kind are omitted.";
    private static final ThreadLocal<RequestWarnings> CURRENT = new ThreadLocal<>();

    private final Map<WarningCode, Set<String>> messages = new LinkedHashMap<>();

    /** Adds a warning to the request that this thread serves. Does nothing in a background task. */
    public static void add(WarningCode code, String message) {
        RequestWarnings current = CURRENT.get();
        if (current != null) current.put(code, message);
    }

    /** Removes and returns the warnings of this thread's request, for a response that has them in its body. */
    public static List<CodedWarning> drain() {
        RequestWarnings current = CURRENT.get();
        return current == null ? List.of() : current.removeAll();
    }

    /** Runs a step on this thread, and collects its warnings here. */
    public <T> T collect(Supplier<T> step) {
        RequestWarnings outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return step.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Returns the warnings, grouped by code. */
    public List<CodedWarning> list() {
        return list(PER_CODE_MAX, MESSAGE_LENGTH_MAX);
    }

    private synchronized List<CodedWarning> list(int perCodeMax, int lengthMax) {
        List<CodedWarning> all = new ArrayList<>();
        messages.forEach((code, texts) -> {
            texts.stream().limit(perCodeMax).forEach(each -> all.add(code.with(truncate(each, lengthMax))));
            if (texts.size() > perCodeMax) all.add(code.with(OMITTED));
        });
        return all;
    }

    /** Returns the response with the warnings in a header. A long list is shortened, but keeps every code. */
    synchronized Reply addTo(Reply reply) {
        if (messages.isEmpty() || reply.status() >= 400) return reply;
        Reply plain = reply;
        // Earlier clients read only this header.
        for (String each : messages.getOrDefault(WarningCode.NODE_UNREACHABLE, Set.of()))
            plain = plain.warning(Optional.of(each.replaceAll("[^ -~]", "?")));
        int room = HEADERS_LENGTH_MAX
                - plain.headers().stream()
                        .mapToInt(
                                each -> each.getKey().length() + each.getValue().length())
                        .sum();
        String header = encode(list());
        for (int count = PER_CODE_MAX / 2; count > 0 && header.length() > room; count /= 2)
            header = encode(list(count, MESSAGE_LENGTH_MAX));
        for (int length = MESSAGE_LENGTH_MAX / 2; length > 0 && header.length() > room; length /= 2)
            header = encode(list(1, length));
        return plain.header(CodedWarning.HEADER, header);
    }

    private synchronized void put(WarningCode code, String message) {
        Set<String> texts = messages.computeIfAbsent(code, any -> new LinkedHashSet<>());
        if (texts.size() <= PER_CODE_MAX) texts.add(truncate(message, MESSAGE_LENGTH_MAX));
    }

    private synchronized List<CodedWarning> removeAll() {
        List<CodedWarning> all = list();
        messages.clear();
        return all;
    }

    private static String truncate(String text, int lengthMax) {
        return text.length() <= lengthMax ? text : text.substring(0, text.offsetByCodePoints(lengthMax, -1)) + "…";
    }

    /** Returns JSON in ASCII. */
    private static String encode(List<CodedWarning> warnings) {
        StringBuilder ascii = new StringBuilder();
        Json.write(warnings).toUtf8().chars().forEach(each -> {
            if (each <= '~') ascii.append((char) each);
            else ascii.append("\\u").append(HexFormat.of().toHexDigits((char) each));
        });
        return ascii.toString();
    }
}
