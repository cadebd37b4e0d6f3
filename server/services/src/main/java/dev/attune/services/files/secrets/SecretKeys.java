package dev.attune.services.files.secrets;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Digests;
import dev.attune.model.os.PrivatePaths;
import dev.attune.model.text.TextFile;
import dev.attune.model.text.UnreadableTextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The encryption keys of this node, from a file that every node of the cluster has a copy of. Each line is an ID and 32
 * bytes in Base64. The first key encrypts; the others decrypt older values. Thread-safe.
 */
public final class SecretKeys {
    /** The length of a key. */
    public static final int KEY_BYTES = 32;

    private static final int FINGERPRINT_DIGITS = 8;

    private final @Nullable Path file;
    private final AtomicBoolean missed = new AtomicBoolean();
    private volatile List<Key> keys = List.of();

    /** One line of the file. */
    record Key(String id, SecretKey key) {}

    private SecretKeys(@Nullable Path file) {
        this.file = file;
    }

    /** Returns an empty set of keys, with which nothing can be encrypted or decrypted. */
    public static SecretKeys none() {
        return new SecretKeys(null);
    }

    /** Reads the file. A missing file holds no keys. Fails as {@link #reload} does. */
    public static SecretKeys read(Path file) throws IOException {
        SecretKeys keys = new SecretKeys(file);
        keys.reload();
        return keys;
    }

    /**
     * Reads the file again and returns whether the keys changed. After a failure, the loaded keys stay in use.
     *
     * @throws IOException when the file has lost all keys, cannot be read, is malformed, or is open to all users
     */
    public boolean reload() throws IOException {
        if (file == null) return false;
        List<Key> read;
        try {
            read = parse(file, TextFile.read(file.toString(), Files.readAllBytes(file)));
            requirePrivate(file);
        } catch (NoSuchFileException e) {
            read = List.of();
        } catch (UnreadableTextException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (read.equals(keys)) return false;
        if (read.isEmpty()) throw new IOException(file + ": is missing or has no key");
        keys = read;
        return true;
    }

    private static List<Key> parse(Path file, String text) throws IOException {
        List<Key> keys = new ArrayList<>();
        int number = 0;
        for (String line : text.split("\\R", -1)) {
            number++;
            if (line.isBlank() || line.startsWith("#")) continue;
            String[] parts = line.strip().split("\\s+");
            byte[] key = parts.length == 2 && parts[0].matches("[A-Za-z0-9-]{1,64}") ? decode(parts[1]) : new byte[0];
            if (key.length != KEY_BYTES)
                throw new IOException(
                        file + ": line " + number + ": not a key (expected: an id and 32 bytes in Base64)");
            // Of two lines with one ID, the later key counts, at the position of the earlier line.
            Key read = new Key(parts[0], new SecretKeySpec(key, "AES"));
            keys.replaceAll(each -> each.id.equals(read.id) ? read : each);
            if (!keys.contains(read)) keys.add(read);
        }
        return List.copyOf(keys);
    }

    private static void requirePrivate(Path file) throws IOException {
        if (PrivatePaths.isOpenToAll(file)) throw new IOException(file + ": others may read it (expected: chmod 600)");
    }

    private static byte[] decode(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Returns {@code id:hash} for each key in order, so that members can compare their keys without sending them. */
    public List<String> fingerprints() {
        return keys.stream()
                .map(each -> each.id + ":"
                        + Digests.sha256(Bytes.wrap(each.key.getEncoded())).substring(0, FINGERPRINT_DIGITS))
                .toList();
    }

    /** Returns the keys as the lines of a file. */
    public String format() {
        return keys.stream()
                .map(each -> each.id + " " + Base64.getEncoder().encodeToString(each.key.getEncoded()) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns whether a missing key was required since the last call. */
    boolean takeMiss() {
        return missed.getAndSet(false);
    }

    /** Returns the key that encrypts. Fails with {@code FAILED_PRECONDITION} when this node has none. */
    Key current() {
        return keys.stream()
                .findFirst()
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "This node has no key to encrypt secrets with (expected: the file " + location()
                                + ", the same on every node; 'attune secret new-key' prints a line for it)."));
    }

    /** Returns the key with this ID, or null when this node does not have it. */
    @Nullable SecretKey get(String id) {
        for (Key each : keys) if (each.id.equals(id)) return each.key;
        return null;
    }

    /** Fails with {@code FAILED_PRECONDITION} when this node does not have the key with this ID. */
    void require(String id) {
        if (get(id) != null) return;
        missed.set(true);
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "This node has no key " + id
                        + ", which secrets here are encrypted with (expected: its line in the file "
                        + location() + ", mode 0600, on every node. A backup does not hold it: copy the file from"
                        + " another node, or from the cluster that encrypted the secrets).");
    }

    private String location() {
        return file == null ? "secret-keys in its data directory" : file.toString();
    }
}
