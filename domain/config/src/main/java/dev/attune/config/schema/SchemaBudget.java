package dev.attune.config.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.JsonSchemaException;
import dev.attune.config.format.ParseMeter;
import dev.attune.model.text.RegexSize;
import java.util.function.Supplier;

/**
 * Limits what the library compiles during one call to a quarter of the heap. It compiles a subschema again for each path of references
 * that leads to it. Its callbacks get no context of the call, so the count belongs to the thread.
 */
final class SchemaBudget {
    private static final int KEYWORD_BYTES = 400;
    private static final int SUBSCHEMA_BYTES = 250;
    private static final int INSTRUCTION_BYTES = 80;
    private static final ThreadLocal<Long> USED = ThreadLocal.withInitial(() -> 0L);

    private SchemaBudget() {}

    /** Runs a compilation or validation, and counts what the library compiles meanwhile. */
    static <T> T measure(Supplier<T> call) {
        USED.remove();
        return ParseMeter.measure(call);
    }

    /** Returns what the last call on this thread compiled. */
    static long usedBytes() {
        return USED.get();
    }

    static void countKeyword(JsonNode value) {
        count(KEYWORD_BYTES + (long) SUBSCHEMA_BYTES * value.size());
    }

    static void countPattern(String pattern) {
        count(KEYWORD_BYTES + INSTRUCTION_BYTES * RegexSize.estimate(pattern));
    }

    private static void count(long bytes) {
        USED.set(USED.get() + bytes);
        long max = ParseMeter.heapBytes() / 4;
        if (USED.get() > max)
            throw new JsonSchemaException(
                    "needs more than " + max + " bytes with its references and patterns expanded; use a smaller schema"
                            + ParseMeter.describeHeapOption());
        ParseMeter.count(bytes);
    }
}
