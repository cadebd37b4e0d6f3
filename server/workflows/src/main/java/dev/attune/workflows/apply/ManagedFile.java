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
 * @param values the values that the source has for secrets, which that author supplied; null for none
 * @param submission null if the source had the current content when this record was written
 */
record ManagedFile(
        String source,
        String origin,
        String author,
        List<String> secrets,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<String> ciphers,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable Map<String, SourceSecrets.Value> values,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Submission submission) {
    static final ManagedFile NONE = new ManagedFile("", "", "", List.of(), null, null, null);

    private static final String FOLDER = "apply/file/";
    private static final int ORIGIN_LENGTH_MAX = 1_024;

    /**
     * The source's newest change of the file, which may never be released. It tells the source's releases from {@link ManualEdits}.
     *
     * @param applied the source's last release before that change; 0 for none
     */
    record Submission(String change, long applied) {}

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
