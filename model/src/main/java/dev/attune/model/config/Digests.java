package dev.attune.model.config;

import dev.attune.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Digests of a file's bytes in lower-case hexadecimal. */
public final class Digests {
    private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    private Digests() {}

    /** Returns the SHA-256 digest as 64 characters. */
    public static String sha256(Bytes text) {
        return hex("SHA-256", text);
    }

    /** Returns the SHA-256 digest of two concatenated parts. */
    public static String sha256(Bytes head, Bytes tail) {
        MessageDigest digest = create("SHA-256");
        digest.update(head.unsafeArray());
        return toHex(digest.digest(tail.unsafeArray()));
    }

    /** Returns the MD5 digest as 32 characters. Only for protocols that require MD5, never for security. */
    public static String md5(Bytes text) {
        return hex("MD5", text);
    }

    /** Returns a digest in hexadecimal. Java 17's {@code HexFormat} appends each digit to a builder, which every read of a release would pay for. */
    public static String toHex(byte[] digest) {
        byte[] hex = new byte[digest.length * 2];
        for (int i = 0; i < digest.length; i++) {
            hex[2 * i] = DIGITS[(digest[i] >> 4) & 15];
            hex[2 * i + 1] = DIGITS[digest[i] & 15];
        }
        return new String(hex, StandardCharsets.ISO_8859_1);
    }

    private static String hex(String algorithm, Bytes text) {
        return toHex(create(algorithm).digest(text.unsafeArray()));
    }

    private static MessageDigest create(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            // Every Java platform has both.
            throw new IllegalStateException(algorithm, e);
        }
    }
}
