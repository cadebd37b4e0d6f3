package dev.attune.http;

import dev.attune.http.memory.HeapSizes;
import dev.attune.model.ErrorCode;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Limits the memory of request headers, which a stream or long poll retains until it ends. Called on the request's event loop. */
final class HeaderMeter {
    private static final int FIELDS_MAX = 200;
    private static final int FIELD_BYTES = 144;
    // Less than this is part of the cost of a connection.
    private static final int UNCOUNTED_BYTES = 4 << 10;

    private HeaderMeter() {}

    /** Returns the response to a request with too many header fields and frees them, or returns null. */
    static @Nullable Reply checkFieldCount(HttpServerRequest raw) {
        int[] fields = {0};
        raw.headers().iterator().forEachRemaining(each -> fields[0]++);
        if (fields[0] <= FIELDS_MAX) return null;
        raw.headers().clear();
        return Problems.reply(
                431,
                ErrorCode.TOO_LARGE,
                "headers: " + fields[0] + " (expected: <= " + FIELDS_MAX + ")",
                "Send fewer headers.");
    }

    /** Returns the memory to count for the headers and the URL; 0 for an ordinary request. */
    static long estimate(HttpServerRequest raw, int queryParameters) {
        long bytes = HeapSizes.estimate(raw.uri()) + (long) FIELD_BYTES * queryParameters;
        for (Map.Entry<String, String> each : raw.headers())
            bytes += FIELD_BYTES + each.getKey().length() + each.getValue().length();
        return Math.max(0, bytes - UNCOUNTED_BYTES);
    }
}
