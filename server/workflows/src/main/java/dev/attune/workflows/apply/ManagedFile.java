package dev.attune.workflows.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.files.FileRequests;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored record that a source manages a file.
 *
 * @param origin the file's path in the source
 * @param author who applied the file last
 * @param secrets the fingerprints of the ciphertexts whose plaintext that author supplied
 * @param ciphers the fingerprints of the source's {@link ForeignCiphers}; null for none
 * @param values the {@link SourceBase#values} once the submission is released; null for none
 * @param submission null if the source had the current content when this record was written
 * @param listed whether the source has given the file settings, which it resets when it no longer lists the file
 */
record ManagedFile(
        String source,
        String origin,
        String author,
        List<String> secrets,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<String> ciphers,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable Map<String, Value> values,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Submission submission,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean listed) {
    static final ManagedFile NONE = new ManagedFile("", "", "", List.of(), null, null, null, false);

    private static final String FOLDER = "apply/file/";
    private static final int ORIGIN_LENGTH_MAX = 1_024;

    /**
     * The source's newest change of the file, which may never be released, and the {@link SourceBase} until it is.
     *
     * @param change empty if the source had nothing to release
     * @param applied the release of that base; 0 for none
     * @param before its values; null if they are those of the record
     * @param plannedBefore its {@link SourceBase#planned}
     * @param planned the release on which the change is based
     * @param earlier the source's other changes that may be released after that base; null for none
     */
    record Submission(
            String change,
            long applied,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Value> before,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long plannedBefore,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long planned,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<String> earlier) {
        /** Makes a release the base, with the values of the record. */
        static Submission none(long release) {
            return new Submission("", release, null, 0, 0, null);
        }
    }

    /**
     * What a source has for one key. Both forms are encrypted, because a hash would let the reader of a backup try guesses.
     *
     * @param encrypted a value with secrets that the source supplied; empty for any other
     * @param digest the digest of any other value, or of its absence
     * @param author who supplied the secrets; null for the author of the record
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Value(
            String encrypted,
            @Nullable String digest,
            @Nullable String author) {}

    ManagedFile {
        if (origin.length() > ORIGIN_LENGTH_MAX)
            throw FileRequests.invalid("origin: too long (expected: <= " + ORIGIN_LENGTH_MAX + " characters)");
        secrets = List.copyOf(secrets);
    }

    static Bytes key(Coordinate file) {
        return SystemKeys.of(FOLDER + file);
    }

    static KeyRange all(String environment) {
        return KeyRange.prefix(SystemKeys.of(FOLDER + environment + "/"));
    }

    /** Returns {@code application/cluster/file} of a key. */
    static String pathOf(Bytes key) {
        return key.toUtf8().split("/", 4)[3];
    }

    static ManagedFile decode(@Nullable KeyValue stored) {
        return stored == null ? NONE : Records.read(stored.value(), ManagedFile.class);
    }

    static String fingerprint(String ciphertext) {
        return Digests.sha256(Bytes.utf8(ciphertext)).substring(0, 32);
    }

    Operation put(Coordinate file) {
        return Operation.Put.of(key(file), Records.write(this));
    }
}
