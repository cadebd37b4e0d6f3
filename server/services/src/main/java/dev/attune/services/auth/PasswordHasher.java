package dev.attune.services.auth;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.concurrent.Semaphore;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Hashes passwords with PBKDF2-HMAC-SHA512. A hash takes a fraction of a second of CPU time. Thread-safe; blocks. */
public final class PasswordHasher {
    /** The work factor that OWASP recommends. */
    public static final int ITERATIONS = 220_000;

    private static final int LENGTH_MAX = 256;

    private static final int SALT_BYTES = 16;
    private static final int HASH_BITS = 512;
    // Without the characters that are easily confused, such as 0 and o.
    private static final String ALPHABET = "abcdefghjkmnpqrstuvwxyz23456789";
    private static final int GENERATED_GROUPS = 4;
    private static final int GROUP_LENGTH = 5;

    private final int iterations;
    private final SecureRandom random = new SecureRandom();
    // Anybody can attempt a login, so hashing gets only a part of the processors.
    private final Semaphore processors =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 4), true);

    public PasswordHasher(int iterations) {
        this.iterations = iterations;
    }

    /** The stored form of a password. The salt and the hash are in Base64. */
    record Hash(int iterations, String salt, String pbkdf2Sha512) {}

    /** Returns a random password of 99 bits. */
    String generate() {
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < GENERATED_GROUPS * GROUP_LENGTH; i++) {
            if (i > 0 && i % GROUP_LENGTH == 0) password.append('-');
            password.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return password.toString();
    }

    /** Hashes a new password. Fails with {@code INVALID_ARGUMENT} if it is too long. */
    Hash hash(String password) {
        int length = password.codePointCount(0, password.length());
        if (length > LENGTH_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "password: too long (expected: 15 to 256 characters)");
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        Base64.Encoder base64 = Base64.getEncoder();
        return new Hash(
                iterations, base64.encodeToString(salt), base64.encodeToString(derive(password, salt, iterations)));
    }

    boolean matches(String password, Hash stored) {
        Base64.Decoder base64 = Base64.getDecoder();
        return MessageDigest.isEqual(
                derive(password, base64.decode(stored.salt()), stored.iterations()),
                base64.decode(stored.pbkdf2Sha512()));
    }

    /** Takes as long as {@link #matches}, so that the response time does not reveal which users exist. */
    void simulateCheck(String password) {
        derive(password, new byte[SALT_BYTES], iterations);
    }

    private byte[] derive(String password, byte[] salt, int rounds) {
        // Keyboards and input methods encode the same characters in different ways.
        char[] normalized = Normalizer.normalize(password, Normalizer.Form.NFKC).toCharArray();
        processors.acquireUninterruptibly();
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                    .generateSecret(new PBEKeySpec(normalized, salt, rounds, HASH_BITS))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("PBKDF2WithHmacSHA512 is part of every JDK", e);
        } finally {
            processors.release();
        }
    }
}
