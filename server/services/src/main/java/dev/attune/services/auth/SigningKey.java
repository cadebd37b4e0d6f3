package dev.attune.services.auth;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;

/**
 * A token whose secret is stored, because clients sign requests with it instead of sending it. The record is deleted
 * when the token is revoked.
 *
 * @param application the application whose clients sign
 * @param sealed the encrypted token
 */
public record SigningKey(String application, String sealed) {
    private static final String FOLDER = "signing/";

    /** Returns the key under which a token's record is stored. */
    public static Bytes key(String tokenId) {
        return SystemKeys.of(FOLDER + tokenId);
    }

    /** Returns the key range of all signing keys. */
    public static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static SigningKey decode(Bytes stored) {
        return Records.read(stored, SigningKey.class);
    }
}
