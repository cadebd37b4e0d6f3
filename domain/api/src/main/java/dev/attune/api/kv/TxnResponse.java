package dev.attune.api.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a transaction. */
public record TxnResponse(boolean succeeded, List<Result> results, long revision) {
    /** The result of an operation. Exactly one field is present. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Result(
            @Nullable KvRange get,
            @Nullable Put put,
            @Nullable Delete delete,
            @Nullable Nested txn) {}

    /** The result of a put. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Put(@Nullable KvEntry previous) {}

    /** The result of a deletion. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Delete(long deleted, @Nullable List<KvEntry> previous) {}

    /** The result of a nested transaction. */
    public record Nested(boolean succeeded, List<Result> results) {}
}
