package dev.attune.workflows.apply;

import dev.attune.access.Principal;
import dev.attune.api.ApiValues;
import dev.attune.config.edit.ForeignCiphers;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.stops.SecretAliases;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes unchanged secrets, although each encryption gives another ciphertext. A match confirms a guess, so a stored secret is
 * compared only if the caller may read it or supplied it. Not thread-safe.
 */
final class SecretMatcher {
    private final Secrets secrets;
    private final Coordinate file;
    private final Principal caller;
    private final Set<String> suppliedEarlier;
    private final Set<String> supplied = new HashSet<>();
    private final Set<String> rollingOut = new LinkedHashSet<>();
    private final Set<String> knownCiphers;
    private ForeignCiphers ciphers = ForeignCiphers.none(Bytes.EMPTY);

    SecretMatcher(Secrets secrets, Coordinate file, Principal caller, ManagedFile managed) {
        this.secrets = secrets;
        this.file = file;
        this.caller = caller;
        this.knownCiphers = Set.copyOf(ApiValues.orEmpty(managed.ciphers()));
        this.suppliedEarlier = managed.author().equals(caller.name()) ? Set.copyOf(managed.secrets()) : Set.of();
    }

    /** Returns a source's content with the current secrets in place of another server's ciphertexts. */
    Bytes replaceCiphers(Format format, Bytes given, Optional<StoredRelease> current) {
        if (!format.hasKeys() || !ForeignCiphers.mayOccurIn(given)) return given;
        ciphers = ForeignCiphers.replace(
                Document.storedOrBinary(file.file(), format, given, NodeLimits.parsing()),
                current.map(each -> Document.storedOrBinary(
                                file.file(),
                                each.formatOf(file.file()),
                                each.release().text(),
                                NodeLimits.parsing()))
                        .orElse(null),
                knownCiphers);
        return ciphers.content();
    }

    /** Returns what {@link #replaceCiphers} has found. */
    ForeignCiphers ciphers() {
        return ciphers;
    }

    /** Returns a digest in the form in which it may be stored. A node without an encryption key has no secrets to guess. */
    String encryptDigest(String digest) {
        try {
            return secrets.sealed(file, digest);
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            return digest;
        }
    }

    /** Returns empty if this node lacks the encryption key. */
    Optional<String> decryptDigest(String stored) {
        return Secrets.tokens(stored).isEmpty()
                ? Optional.of(stored)
                : decrypt(stored).map(Bytes::toUtf8);
    }

    /** Returns a value with the plaintext of the secrets that the caller supplied in this request. */
    String revealSupplied(String value) {
        return secrets.revealIf(file, value, each -> supplied.contains(each.group()));
    }

    /** Returns whether the caller supplied all secrets of a value in this request. */
    boolean isSupplied(String value) {
        return supplied.containsAll(Secrets.tokens(value));
    }

    /** Returns whether the caller may compare a value that this author has supplied, and this node still has its encryption key. */
    boolean canCompare(String value, @Nullable String author) {
        return (caller.name().equals(author)
                        || isSupplied(value)
                        || Secrets.tokens(value).stream().allMatch(this::mayCompare))
                && Secrets.tokens(value).stream().allMatch(each -> decrypt(each).isPresent());
    }

    /** Returns whether two values have the same secrets, and the same text around them. */
    boolean isEqual(String one, String other) {
        return Secrets.mask(one).equals(Secrets.mask(other)) && decryptAll(one).equals(decryptAll(other));
    }

    private List<Optional<Bytes>> decryptAll(String value) {
        return Secrets.tokens(value).stream().map(this::decrypt).toList();
    }

    /** Records a ciphertext whose plaintext the caller supplied in this request, and returns it. */
    String addSupplied(String ciphertext) {
        supplied.add(ciphertext);
        return ciphertext;
    }

    Set<String> supplied() {
        return Set.copyOf(supplied);
    }

    private static List<String> ciphertexts(Bytes content) {
        return Secrets.tokens(TextFile.shown(content));
    }

    /** Returns the content with the ciphertexts of a stored content wherever the plaintexts are equal. */
    Bytes reuse(Bytes content, Bytes stored) {
        if (supplied.isEmpty()) return content;
        Set<String> givenEncrypted = new HashSet<>(ciphertexts(content));
        givenEncrypted.removeAll(supplied);
        Map<Bytes, Deque<String>> byPlaintext = new HashMap<>();
        for (String each : ciphertexts(stored))
            if (!givenEncrypted.contains(each) && mayCompare(each))
                decrypt(each)
                        .ifPresent(plaintext -> byPlaintext
                                .computeIfAbsent(plaintext, key -> new ArrayDeque<>())
                                .add(each));
        TextFile decoded = Documents.read(content);
        return decoded.encoded(SecretSyntax.ENCRYPTED
                .matcher(decoded.text())
                .replaceAll(match -> !supplied.contains(match.group())
                        ? match.group()
                        : decrypt(match.group())
                                .map(byPlaintext::get)
                                .map(Deque::poll)
                                .map(this::addSupplied)
                                .orElse(match.group())));
    }

    /** Keeps the fingerprints of the secrets that a rollout delivers, so that a later run still recognizes them. */
    void retain(Bytes delivered) {
        rollingOut.addAll(ciphertexts(delivered));
    }

    /** Returns the fingerprints of the secrets in a new and in the current content whose plaintext the caller supplied. */
    List<String> findSupplied(Bytes content, Bytes current) {
        return Stream.concat(
                        Stream.concat(ciphertexts(content).stream(), rollingOut.stream())
                                .filter(supplied::contains),
                        ciphertexts(current).stream().filter(this::wasSupplied))
                .map(ManagedFile::fingerprint)
                .distinct()
                .toList();
    }

    private boolean wasSupplied(String ciphertext) {
        return suppliedEarlier.contains(ManagedFile.fingerprint(ciphertext));
    }

    SecretAliases toAliases() {
        return new SecretAliases(
                supplied(), each -> supplied.contains(each) || mayCompare(each) ? decrypt(each) : Optional.empty());
    }

    private boolean mayCompare(String stored) {
        return wasSupplied(stored) || !Secrets.isMasked(file, stored, caller.rights());
    }

    /** A value that cannot be decrypted is replaced, which repairs it. */
    private Optional<Bytes> decrypt(String ciphertext) {
        return SecretAliases.decrypt(secrets, file, ciphertext);
    }
}
