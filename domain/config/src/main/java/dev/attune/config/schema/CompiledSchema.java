package dev.attune.config.schema;

import com.networknt.schema.JsonSchema;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A schema that the library compiles as far as validations need it. Each document can lead along new references, so the compiled form is
 * dropped when it has grown large. Thread-safe.
 */
final class CompiledSchema {
    private static final long RETAINED_BYTES_MAX = 4 << 20;

    private final Supplier<JsonSchema> factory;
    // Guarded by this.
    private @Nullable JsonSchema retained;
    private long retainedBytes;

    CompiledSchema(Supplier<JsonSchema> factory) {
        this.factory = factory;
    }

    /** Calls the library within the {@link SchemaBudget}. */
    <T> T apply(Function<JsonSchema, T> call) {
        boolean completed = false;
        try {
            T result = SchemaBudget.measure(() -> call.apply(acquire()));
            completed = true;
            return result;
        } finally {
            release(completed);
        }
    }

    private synchronized JsonSchema acquire() {
        if (retained == null) retained = factory.get();
        return retained;
    }

    /** A call that failed may have left the schema partly compiled. */
    private synchronized void release(boolean completed) {
        retainedBytes += SchemaBudget.usedBytes();
        if (completed && retainedBytes <= RETAINED_BYTES_MAX) return;
        retained = null;
        retainedBytes = 0;
    }
}
