package dev.attune.services.files.secrets;

import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.MatchResult;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Envelope encryption of one value. Each value has a data key of its own (AES-256-GCM), which is encrypted with a key
 * of the node and stored with the value. Both are bound to the environment and the application. Thread-safe.
 */
final class ValueCipher {
    private static final int IV_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int DATA_KEY_BYTES = 32;
    private static final int WRAPPED_BYTES = DATA_KEY_BYTES + TAG_BITS / 8;

    private final SecretKeys keys;
    private final SecureRandom random = new SecureRandom();
    // Random, so that nobody can write a plaintext value that equals an ID.
    private final String idPrefix = Long.toHexString(random.nextLong());

    ValueCipher(SecretKeys keys) {
        this.keys = keys;
    }

    /** Returns the encrypted value. Fails with {@code FAILED_PRECONDITION} when this node has no key. */
    String encrypt(String environment, String application, Bytes plaintext) {
        return encrypt(environment, application, plaintext, createIv());
    }

    private String encrypt(String environment, String application, Bytes plaintext, byte[] iv) {
        SecretKeys.Key current = keys.current();
        byte[] dataKey = new byte[DATA_KEY_BYTES];
        random.nextBytes(dataKey);
        byte[] context = context(environment, application);
        byte[] wrapped = encryptPart(current.key(), createIv(), dataKey, context);
        byte[] ciphertext = encryptPart(new SecretKeySpec(dataKey, "AES"), iv, plaintext.unsafeArray(), context);
        byte[] both = ByteBuffer.allocate(wrapped.length + ciphertext.length)
                .put(wrapped)
                .put(ciphertext)
                .array();
        return SecretSyntax.ENCRYPTED_START + "1." + current.id() + "." + application + "~"
                + Base64.getUrlEncoder().withoutPadding().encodeToString(both) + "}";
    }

    /**
     * Returns the plaintext of a match of {@link SecretSyntax#ENCRYPTED}. Empty when this node lacks the key, the value
     * was altered, or it belongs to another environment.
     */
    Optional<String> decrypt(String environment, MatchResult value) {
        return decryptBytes(environment, value).map(Bytes::toUtf8);
    }

    /** Decrypts like {@link #decrypt(String, MatchResult)}, for a plaintext that may be binary. */
    Optional<Bytes> decryptBytes(String environment, MatchResult value) {
        SecretKey wrapping = keys.get(value.group(1));
        if (wrapping == null) return Optional.empty();
        byte[] context = context(environment, value.group(2));
        try {
            ByteBuffer both = ByteBuffer.wrap(Base64.getUrlDecoder().decode(value.group(3)));
            if (both.remaining() < 2 * IV_BYTES + WRAPPED_BYTES + TAG_BITS / 8) return Optional.empty();
            SecretKey dataKey = new SecretKeySpec(decryptPart(wrapping, both, WRAPPED_BYTES, context), "AES");
            byte[] plaintext = decryptPart(dataKey, both, both.remaining() - IV_BYTES, context);
            return Optional.of(Bytes.wrap(plaintext));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the value encrypted with the current key, or unchanged if it cannot be decrypted. The data keeps its IV, which identifies the
     * secret. That is safe because the data key is new.
     */
    String rotate(String environment, MatchResult value) {
        return decryptBytes(environment, value)
                .map(plaintext -> encrypt(environment, value.group(2), plaintext, readDataIv(value)))
                .orElse(value.group());
    }

    /** Returns an ID that does not depend on the plaintext. An altered value never has the ID of its original. */
    String identify(String environment, MatchResult value) {
        if (decryptBytes(environment, value).isEmpty()) return value.group();
        return idPrefix + Base64.getEncoder().encodeToString(readDataIv(value));
    }

    /** Returns what a secret keeps in a key rotation. It needs no key, and so does not prove that the value is unaltered. */
    static String readId(MatchResult value) {
        String data = value.group(3);
        // Base64 has four characters for three bytes.
        int start = (IV_BYTES + WRAPPED_BYTES) / 3 * 4;
        int end = start + IV_BYTES / 3 * 4;
        return data.length() < end
                ? value.group()
                : value.group(2) + "~" + data.length() + "~" + data.substring(start, end);
    }

    private static byte[] readDataIv(MatchResult value) {
        int start = IV_BYTES + WRAPPED_BYTES;
        return Arrays.copyOfRange(Base64.getUrlDecoder().decode(value.group(3)), start, start + IV_BYTES);
    }

    private static byte[] context(String environment, String application) {
        return (environment + "/" + application).getBytes(StandardCharsets.UTF_8);
    }

    private byte[] createIv() {
        byte[] iv = new byte[IV_BYTES];
        random.nextBytes(iv);
        return iv;
    }

    private static byte[] encryptPart(SecretKey key, byte[] iv, byte[] plaintext, byte[] context) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(TAG_BITS, iv));
            cipher.updateAAD(context);
            byte[] ciphertext = cipher.doFinal(plaintext);
            return ByteBuffer.allocate(IV_BYTES + ciphertext.length)
                    .put(iv)
                    .put(ciphertext)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is part of every Java", e);
        }
    }

    private static byte[] decryptPart(SecretKey key, ByteBuffer in, int length, byte[] context)
            throws GeneralSecurityException {
        byte[] iv = new byte[IV_BYTES];
        in.get(iv);
        byte[] ciphertext = new byte[length];
        in.get(ciphertext);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(TAG_BITS, iv));
        cipher.updateAAD(context);
        return cipher.doFinal(ciphertext);
    }
}
