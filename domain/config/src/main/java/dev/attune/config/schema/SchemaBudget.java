package dev.attune.config.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.JsonSchemaException;
import dev.attune.model.text.RegexSize;

/**
 * Limits what the library compiles during one call to a quarter of the heap. It compiles a subschema again for each path of references
 * that leads to it. Its callbacks get no context of the call, so the count belongs to the thread.
 */
final class SchemaBudget {
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;
    private static final int KEYWORD_BYTES = 400;
    private static final int SUBSCHEMA_BYTES = 250;
    private static final int INSTRUCTION_BYTES = 80;
    private static final ThreadLocal<Long> USED = ThreadLocal.withInitial(() -> 0L);

    private SchemaBudget() {}

    /** Starts the count for a compilation or validation on this thread. */
    static void reset() {
        USED.remove();
    }

    static void countKeyword(JsonNode value) {
        count(KEYWORD_BYTES + (long) SUBSCHEMA_BYTES * value.size());
    }

    static void countPattern(String pattern) {
        count(KEYWORD_BYTES + INSTRUCTION_BYTES * RegexSize.estimate(pattern));
    }

    private static void count(long bytes) {
        USED.set(USED.get() + bytes);
        if (USED.get() > BYTES_MAX)
            throw new JsonSchemaException(
                    "needs more than " + BYTES_MAX
                            + " bytes with its references and patterns expanded (expected: a smaller schema, or a larger ATTUNE_HEAP)");
    }
}
