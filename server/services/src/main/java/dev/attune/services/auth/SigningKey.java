package dev.attune.services.auth;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import org.jspecify.annotations.Nullable;

/**
 * The secret with which clients sign their requests to get the permissions of a token. The record is deleted when the
 * token is revoked.
 *
 * @param application the application whose clients sign
 * @param sealed the encrypted secret
 * @param environment null for a key of an earlier version, which signs in every environment, and whose secret is the token itself
 */
public record SigningKey(
        String application, String sealed, @Nullable String environment) {
    private static final String FOLDER = "signing/";

    /** Returns the key under which a token's record is stored. */
    public static Bytes key(String tokenId) {
        return SystemKeys.of(FOLDER + tokenId);
    }

    static String toTokenId(Bytes key) {
        return key.toUtf8().substring(key("").size());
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
