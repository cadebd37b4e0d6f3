package dev.attune.api.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A transaction. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TxnRequest(
        @Nullable List<Condition> compare,
        @Nullable List<Step> then,
        @JsonProperty("else") @Nullable List<Step> otherwise) {
    /** A comparison. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Condition(
            @Nullable String key,
            @Nullable String keyBase64,

            @JsonPropertyDescription("modRevision (default), createRevision, version, value or leaseId") @Nullable String target,

            @JsonPropertyDescription("= (default), !=, > or <") @Nullable String relation,

            @JsonPropertyDescription("A string, or a whole number unless the target is value.") @Nullable Object expected,

            @Nullable String expectedBase64) {}

    /** An operation. Exactly one field is present. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Step(
            @Nullable Put put,
            @Nullable Delete delete,
            @Nullable Get get,
            @Nullable TxnRequest txn) {}

    /** Sets a key. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Put(
            @Nullable String key,
            @Nullable String keyBase64,
            @Nullable String value,
            @Nullable String valueBase64,
            @Nullable String leaseId,
            @Nullable Boolean previous,
            @Nullable Boolean keepValue,
            @Nullable Boolean keepLease) {}

    /** Deletes a key or a prefix. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Delete(
            @Nullable String key,
            @Nullable String keyBase64,
            @Nullable String prefix,
            @Nullable String prefixBase64,
            @Nullable Boolean previous) {}

    /** Reads a key or a prefix. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Get(
            @Nullable String key,
            @Nullable String keyBase64,
            @Nullable String prefix,
            @Nullable String prefixBase64,
            @Nullable Long limit,
            @Nullable Long revision,
            @Nullable Boolean keysOnly) {}
}
