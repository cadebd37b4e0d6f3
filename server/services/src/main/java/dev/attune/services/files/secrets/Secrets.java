package dev.attune.services.files.secrets;

import static dev.attune.config.format.SecretSyntax.ENCRYPTED;
import static dev.attune.config.format.SecretSyntax.ENCRYPTED_START;

import dev.attune.access.FilePermissions;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.edit.CredentialRule;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.TextPosition;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.Release;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts what is marked with {@code {secret}} before it is stored, and decrypts it for readers. Contents, diffs and
 * exports show the encrypted values. Keys, and files without keys, are delivered in plaintext or masked. A reader with
 * the permission gets the plaintext or an error, never a mask. Thread-safe.
 */
public final class Secrets {
    private static final int SHORT_TOKEN_LENGTH_MAX = 512;

    /** The application for which the Spring Cloud Config API encrypts values that are meant for any application. */
    private static final String SHARED_APPLICATION = "application";

    /** Ciphertexts that follow each other, and so belong to one value. */
    static final Pattern ADJACENT = Pattern.compile("(?:" + ENCRYPTED.pattern() + ")++");

    private final SecretKeys keys;
    private final ValueCipher cipher;

    public Secrets(SecretKeys keys) {
        this.keys = keys;
        this.cipher = new ValueCipher(keys);
    }

    /** Returns an instance without keys, which refuses marks. */
    public static Secrets none() {
        return new Secrets(SecretKeys.none());
    }

    /** Returns the encrypted values in a text. */
    public static List<String> tokens(String text) {
        return SecretSyntax.findEncrypted(text);
    }

    /** Returns the value with an ID in place of each secret. A key rotation keeps the ID, and it needs no key. */
    public static String identify(String value) {
        return replace(value, ValueCipher::readId);
    }

    /** Returns the names of the secrets of a content that have no value. */
    public static List<String> listUnset(Coordinate file, Format format, Bytes content) {
        if (!SecretSyntax.hasUnset(content)) return List.of();
        return SecretTransfer.nameSecrets(file, format, content).entrySet().stream()
                .filter(each -> SecretSyntax.hasUnset(each.getKey()))
                .map(each -> mask(each.getValue()))
                .distinct()
                .toList();
    }

    /** Returns the value with a mask in place of each encrypted value. Adjacent ones share a mask. */
    public static String mask(String value) {
        return value.contains(ENCRYPTED_START) ? ADJACENT.matcher(value).replaceAll(SecretSyntax.MASK) : value;
    }

    /** Returns the value of a key with masks in place of its secrets, or of all of it if it is an evident credential. */
    public static String mask(String file, String key, String value) {
        return CredentialRule.matches(file, key, value) ? SecretSyntax.MASK : mask(value);
    }

    /** Returns a changed key with both values as {@link #mask(String, String, String)} shows them. */
    public static KeyDiff.Entry maskValues(String file, KeyDiff.Entry entry) {
        return entry.mapValues(value -> mask(file, entry.key(), value));
    }

    /**
     * Parses a new content and encrypts what is marked in it. Fails with {@code INVALID_ARGUMENT} as {@link
     * SecretMarks#encrypt} does, and with {@code FAILED_PRECONDITION} when there is a mark and this node has no key.
     */
    public Document encrypt(Coordinate file, Format format, Bytes content) {
        AtomicInteger size = new AtomicInteger();
        Set<String> supplied = new HashSet<>();
        UnaryOperator<String> encrypt = plaintext -> {
            if (plaintext.contains(SecretSyntax.MASK))
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT,
                        "A secret contains the mask " + SecretSyntax.MASK + " (expected: the real value)");
            if (!tokens(plaintext).isEmpty())
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT,
                        "A secret contains an encrypted value (expected: the real value in its place)");
            String encrypted = cipher.encrypt(
                    file.environment(),
                    file.application(),
                    Bytes.wrap(plaintext.getBytes(
                            format == Format.BINARY ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8)));
            // An encrypted value is much longer than its mark, so the limit is checked as they are made.
            if (size.addAndGet(encrypted.length()) > Release.TEXT_BYTES_MAX)
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "text: too large once its secrets are encrypted (expected: <= " + Release.TEXT_BYTES_MAX
                                + " bytes)");
            supplied.add(encrypted);
            return encrypted;
        };
        return SecretMarks.encrypt(file.file(), format, content, encrypt, NodeLimits.parsing())
                .withSuppliedSecrets(supplied);
    }

    /** Encrypts one value. Fails with {@code FAILED_PRECONDITION} when this node has no key. */
    public String sealed(Coordinate file, String value) {
        return cipher.encrypt(file.environment(), file.application(), Bytes.utf8(value));
    }

    /** Returns the content with its {@link Document#suppliedSecrets} in plaintext. Other secrets stay encrypted. */
    public Document decryptSupplied(Coordinate file, Document content) {
        Set<String> supplied = content.suppliedSecrets();
        if (supplied.isEmpty()) return content;
        return content.withContent(
                decrypt(file, content.format(), content.bytes(), each -> supplied.contains(each.group())));
    }

    private Bytes decrypt(Coordinate file, Format format, Bytes content, Predicate<MatchResult> selected) {
        Function<MatchResult, Optional<Bytes>> plaintext =
                each -> selected.test(each) ? cipher.decryptBytes(file.environment(), each) : Optional.empty();
        if (SecretSyntax.isOneEncryptedValue(content))
            return plaintext.apply(matchWhole(content)).orElse(content);
        return substitute(
                file,
                format,
                content,
                each -> plaintext.apply(each).map(Bytes::toUtf8).orElse(each.group()));
    }

    /**
     * Returns the value with an ID in place of each secret, because comparing plaintexts would confirm a guess. A secret gets a new ID
     * when it is entered, and keeps its ID in a key rotation.
     *
     * @param readable the encrypted values that the caller may read; those of the file's application are decrypted instead
     */
    public String toComparable(Coordinate file, String value, Predicate<String> readable) {
        return replace(
                value,
                each -> readable.test(each.group()) && each.group(2).equals(file.application())
                        ? cipher.decrypt(file.environment(), each).orElse(each.group())
                        : cipher.identify(file.environment(), each));
    }

    /** Returns the content as a caller with these permissions may see it. Fails as {@link #reveal} does. */
    public Bytes revealContent(Coordinate file, Format format, Bytes content, @Nullable FilePermissions permissions) {
        return revealContentIf(file, format, content, writtenIn(file, permissions));
    }

    private Bytes revealContentIf(Coordinate file, Format format, Bytes content, Predicate<MatchResult> readable) {
        if (SecretSyntax.isOneEncryptedValue(content)) return revealBytes(file, matchWhole(content), readable);
        return substitute(
                file,
                format,
                content,
                encrypted -> revealBytes(file, encrypted, readable).toUtf8());
    }

    private static MatchResult matchWhole(Bytes content) {
        return ENCRYPTED.matcher(content.toUtf8()).results().findFirst().orElseThrow();
    }

    /** In a format with keys, the new text is quoted as the format requires. */
    private static Bytes substitute(
            Coordinate file, Format format, Bytes content, Function<MatchResult, String> replacement) {
        String text = TextFile.shown(content);
        if (!text.contains(ENCRYPTED_START)) return content;
        if (!format.hasKeys() || SecretSyntax.isEncryptedFile(Documents.decode(content)))
            return rewrite(content, replacement);
        return KeyEdits.mapped(
                Document.stored(
                        file.file(), format, content, NodeLimits.parsing().forDelivery()),
                (key, value) -> replace(value, replacement));
    }

    /** Replaces encrypted values in the raw text, and keeps the encoding. */
    static Bytes rewrite(Bytes content, Function<MatchResult, String> replacement) {
        return rewrite(content, ENCRYPTED, replacement);
    }

    static Bytes rewrite(Bytes content, Pattern secret, Function<MatchResult, String> replacement) {
        if (!TextFile.shown(content).contains(ENCRYPTED_START)) return content;
        TextFile decoded = Documents.read(content);
        String text = decoded.text();
        String changed = secret.matcher(text).replaceAll(each -> Matcher.quoteReplacement(replacement.apply(each)));
        return changed.equals(text) ? content : decoded.encoded(changed);
    }

    private static String replace(String text, Function<MatchResult, String> replacement) {
        if (!text.contains(ENCRYPTED_START)) return text;
        return ENCRYPTED.matcher(text).replaceAll(each -> Matcher.quoteReplacement(replacement.apply(each)));
    }

    /** Returns the content with the values of older keys encrypted with the current key. */
    public Bytes reencrypt(Coordinate file, Bytes content) {
        return rewrite(content, encrypted -> {
            if (encrypted.group(1).equals(keys.current().id())) return encrypted.group();
            keys.require(encrypted.group(1));
            return cipher.rotate(file.environment(), encrypted);
        });
    }

    /** Fails with {@code FAILED_PRECONDITION} when this node lacks the encryption key with this ID. */
    public void requireKey(String id) {
        keys.require(id);
    }

    /** Returns whether the applications that read this file can get the plaintext of a match. */
    boolean isUsableIn(Coordinate file, MatchResult encrypted) {
        return belongsTo(file, encrypted)
                && cipher.decrypt(file.environment(), encrypted).isPresent();
    }

    private static boolean belongsTo(Coordinate file, MatchResult encrypted) {
        return encrypted.group(2).equals(file.application())
                || encrypted.group(2).equals(SHARED_APPLICATION);
    }

    /**
     * Returns the content with the values of environment {@code from}, or of another application, encrypted for the file.
     *
     * @param access returns the caller's access to the secrets of an environment
     * @param copied receives the new ciphertexts, whose plaintext the caller may read
     * @throws AttuneException {@code FAILED_PRECONDITION} when this node cannot decrypt a value, {@code
     *     PERMISSION_DENIED} when the caller may not read the secrets of its origin
     */
    public Bytes reencryptFrom(
            String from,
            Coordinate file,
            Bytes content,
            Function<String, Predicate<MatchResult>> access,
            Consumer<String> copied) {
        Map<String, Predicate<MatchResult>> readable = new HashMap<>();
        return rewrite(content, encrypted -> {
            if (isUsableIn(file, encrypted)) return encrypted.group();
            Optional<Bytes> local = cipher.decryptBytes(file.environment(), encrypted);
            String origin = local.isPresent() ? file.environment() : from;
            Bytes plaintext = local.or(() -> cipher.decryptBytes(from, encrypted))
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.FAILED_PRECONDITION,
                            locate(file, content, encrypted) + ": a secret that this cluster cannot decrypt. It was"
                                    + " encrypted with key " + encrypted.group(1) + " of another cluster, or for an"
                                    + " environment other than " + from + " (expected: write the value as {secret}…,"
                                    + " or add that key from the other cluster's file secret-keys to the file of every"
                                    + " node here)"));
            if (!readable.computeIfAbsent(origin, access).test(encrypted))
                throw new AttuneException(
                        ErrorCode.PERMISSION_DENIED,
                        locate(file, content, encrypted) + ": a secret of " + origin + "/" + encrypted.group(2)
                                + ", which you may not read (expected: a token with the permission read-secret on the file that stores it,"
                                + " or the value written as {secret}…)");
            String application = belongsTo(file, encrypted) ? encrypted.group(2) : file.application();
            String copy = cipher.encrypt(file.environment(), application, plaintext);
            copied.accept(copy);
            return copy;
        });
    }

    /** Returns whether an encrypted value was not encrypted for the file's environment. */
    boolean isForeign(Coordinate file, String encrypted) {
        return cipher.decryptBytes(file.environment(), matchWhole(Bytes.utf8(encrypted)))
                .isEmpty();
    }

    private static String locate(Coordinate file, Bytes content, MatchResult encrypted) {
        Format format = Format.of(file.file());
        if (Documents.findKeys(file.file(), format, content, NodeLimits.parsing())
                .isEmpty()) format = Format.TEXT;
        return locate(
                Document.stored(file.file(), format, content, NodeLimits.parsing()),
                encrypted.group(),
                encrypted.start());
    }

    /** Returns the key whose value contains a piece of the text, or else the line of the piece. */
    static String locate(Document document, String piece, int offset) {
        return document.documents().stream()
                .flatMap(part -> part.keys().entrySet().stream())
                .filter(entry -> entry.getValue().contains(piece))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(
                        () -> "line " + TextPosition.of(document.text(), offset).line());
    }

    /** Returns whether a reader of an update gets any encrypted value. */
    public static boolean hasSecrets(ConfigUpdate update) {
        for (FileContent each : update.files()) if (!findEncrypted(each).isEmpty()) return true;
        return false;
    }

    /** Returns the update of an application as a caller may see it. */
    public ConfigUpdate revealed(String environment, String application, ConfigUpdate update, SecretAccess access) {
        if (!hasSecrets(update)) return update;
        List<FileContent> files = new ArrayList<>();
        for (FileContent each : update.files())
            files.add(revealed(toCoordinate(environment, application, each), each, access));
        return new ConfigUpdate(update.revision(), update.complete(), files, update.removed());
    }

    private static Coordinate toCoordinate(String environment, String application, FileContent file) {
        return file.file().equals(FlagSources.SHARED_FILE)
                ? new Coordinate(environment, FlagSources.SHARED_APPLICATION, file.cluster(), FlagSources.FILE)
                : new Coordinate(environment, application, file.cluster(), file.file());
    }

    /** Returns the secrets that {@link #revealed} shows in plaintext to a caller. */
    public static List<SecretRead> findReads(
            String environment, String application, ConfigUpdate update, SecretAccess access) {
        List<SecretRead> reads = new ArrayList<>();
        for (FileContent each : update.files()) {
            Coordinate file = toCoordinate(environment, application, each);
            if (findEncrypted(each).stream().noneMatch(value -> hasSecret(value, access))) continue;
            reads.add(SecretRead.of(file, each, access));
        }
        return reads;
    }

    /** Returns the names of the files in which {@link #revealed} masks a secret for a caller. */
    public static Set<String> findMaskedFiles(ConfigUpdate update, SecretAccess access) {
        Set<String> masked = new HashSet<>();
        for (FileContent each : update.files())
            if (findEncrypted(each).stream().anyMatch(value -> hasSecret(value, access.negate())))
                masked.add(each.file());
        return Set.copyOf(masked);
    }

    /** Returns whether a value that is written in a file holds a secret that a caller with these permissions may not read. */
    public static boolean isMasked(Coordinate file, String value, FilePermissions permissions) {
        return hasSecret(value, writtenIn(file, permissions).negate());
    }

    /** Returns the keys whose values hold one of these secrets. */
    public static List<String> findKeys(Map<String, String> keys, Predicate<MatchResult> selected) {
        return keys.entrySet().stream()
                .filter(each -> hasSecret(each.getValue(), selected))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether a value holds one of these secrets. */
    public static boolean hasSecret(String value, Predicate<MatchResult> selected) {
        return value.contains(ENCRYPTED_START)
                && ENCRYPTED.matcher(value).results().anyMatch(selected);
    }

    /** Returns the encrypted values that a reader of the file gets, including those of imported files. */
    private static List<String> findEncrypted(FileContent file) {
        Map<String, String> keys = file.keys();
        if (keys == null || FlagSources.isText(file)) return tokens(TextFile.shown(file.text()));
        List<String> found = new ArrayList<>();
        BiConsumer<String, String> add = (key, value) -> {
            if (value.contains(SecretSyntax.ENCRYPTED_START)) found.addAll(tokens(value));
        };
        keys.forEach(add);
        for (FileLayer layer : file.layers()) {
            Map<String, String> own = layer.keys();
            if (own != null) own.forEach(add);
            layer.replaced().forEach(add);
        }
        return found;
    }

    private FileContent revealed(Coordinate file, FileContent content, SecretAccess access) {
        Map<String, String> keys = content.keys();
        if (keys == null || FlagSources.isText(content)) return revealedText(file, content, access);
        // Where placeholders are still to be resolved, a secret is escaped as text.
        UnaryOperator<String> escape = content.layers().isEmpty() ? UnaryOperator.identity() : Placeholders::ofText;
        return new FileContent(
                content.file(),
                content.cluster(),
                content.release(),
                content.revision(),
                content.sha256(),
                content.text(),
                revealed(file, keys, access, escape),
                content.layers().stream()
                        .map(layer -> revealed(file, layer, access))
                        .toList());
    }

    /** A file without keys, or of flags, is read as text, so the text itself is decrypted. Clients verify it by its hash. */
    private FileContent revealedText(Coordinate file, FileContent content, SecretAccess access) {
        Bytes text = revealContentIf(file, content.keys() == null ? Format.TEXT : Format.JSON, content.text(), access);
        if (text.equals(content.text())) return content;
        // Clients mask these in their error reports. They recognize a long secret by its words, and need only know that
        // there is one.
        Map<String, String> shortSecrets = new LinkedHashMap<>();
        content.layers().forEach(layer -> shortSecrets.putAll(layer.replaced()));
        for (String token : findEncrypted(content))
            if (token.length() <= SHORT_TOKEN_LENGTH_MAX)
                shortSecrets.put(token, Placeholders.ofText(revealIf(file, token, access)));
            else shortSecrets.put(SecretSyntax.ENCRYPTED_START + "}", "");
        // Clients parse layers for keys, and this file has none.
        List<FileLayer> layers = content.layers().stream()
                .map(layer -> new FileLayer(layer.file(), layer.release(), Bytes.EMPTY, null, shortSecrets, false))
                .toList();
        return new FileContent(
                content.file(),
                content.cluster(),
                content.release(),
                content.revision(),
                Digests.sha256(text),
                text,
                content.keys(),
                layers);
    }

    /** Returns the layer with a replacement for each encrypted value. Its text stays as it is. */
    private FileLayer revealed(Coordinate file, FileLayer layer, SecretAccess access) {
        Map<String, String> replaced =
                new LinkedHashMap<>(revealed(file, layer.replaced(), access, Placeholders::ofText));
        Map<String, String> keys = layer.keys();
        // With the referenced values, a client can tell which references bring a secret.
        List<String> values = new ArrayList<>(layer.replaced().values());
        if (keys != null) values.addAll(keys.values());
        for (String value : values)
            for (String token : tokens(value)) replaced.put(token, Placeholders.ofText(revealIf(file, token, access)));
        return new FileLayer(layer.file(), layer.release(), layer.text(), layer.keys(), replaced, layer.fixed());
    }

    /** Returns the keys that are written in a file, as a caller with these permissions may see them. */
    public Map<String, String> revealed(Coordinate file, Map<String, String> values, FilePermissions permissions) {
        return revealed(file, values, writtenIn(file, permissions), UnaryOperator.identity());
    }

    private Map<String, String> revealed(
            Coordinate file,
            Map<String, String> values,
            Predicate<MatchResult> readable,
            UnaryOperator<String> escape) {
        if (values.values().stream().noneMatch(value -> value.contains(ENCRYPTED_START))) return values;
        Map<String, String> revealed = new LinkedHashMap<>();
        values.forEach((key, value) -> revealed.put(
                key,
                replace(
                        value,
                        encrypted -> escape.apply(
                                revealBytes(file, encrypted, readable).toUtf8()))));
        return revealed;
    }

    /**
     * Returns a value that is written in a file, as a caller with these permissions may see it. Null permissions mean this node itself.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} when the caller may read a secret that this node cannot decrypt
     */
    public String reveal(Coordinate file, String value, @Nullable FilePermissions permissions) {
        return revealIf(file, value, writtenIn(file, permissions));
    }

    /** Returns a value with these secrets in plaintext, and the others masked. Fails as {@link #reveal} does. */
    public String revealIf(Coordinate file, String value, Predicate<MatchResult> readable) {
        return replace(
                value, encrypted -> revealBytes(file, encrypted, readable).toUtf8());
    }

    private Bytes revealBytes(Coordinate file, MatchResult encrypted, Predicate<MatchResult> readable) {
        if (!readable.test(encrypted)) return Bytes.utf8(SecretSyntax.MASK);
        keys.require(encrypted.group(1));
        return cipher.decryptBytes(file.environment(), encrypted)
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "A secret of " + file + " cannot be decrypted. It was copied from another environment or"
                                + " altered, or key " + encrypted.group(1) + " of this node is not the key that"
                                + " encrypted it (expected: set the value again as {secret}…)"));
    }

    /** Selects the secrets that a caller may read among those that are written in a file. For any others, use {@link SecretAccess}. */
    public static Predicate<MatchResult> writtenIn(Coordinate file, @Nullable FilePermissions permissions) {
        return each -> permissions == null || SecretAccess.mayReadWritten(file, each.group(2), permissions);
    }
}
