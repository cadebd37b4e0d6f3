package dev.attune.services.write.plan;

import dev.attune.config.edit.Credentials;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.NamedSecrets;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.edit.SecretValues;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.TextPosition;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.Release;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.ParsedContents;
import dev.attune.services.files.checks.ServedFormat;
import dev.attune.services.files.secrets.ExposedSecrets;
import dev.attune.services.files.secrets.SecretKeyIndex;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.edits.SecretOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns what an author sends into a parsed content with encrypted secrets. Every new content and every rollback passes {@link #selectSecrets}.
 * Thread-safe; blocks.
 */
public final class ContentParser {
    static final FilePlanner LIMITS = new FilePlanner(Release.TEXT_BYTES_MAX);

    private static final int KEYS_NAMED = 5;

    private final Secrets secrets;
    private final SecretReaders readers;

    public ContentParser(Secrets secrets, SecretReaders readers) {
        this.readers = readers;
        this.secrets = secrets;
    }

    /** Parses a content and encrypts its marked secrets. */
    private Document encrypt(Coordinate file, Format format, Bytes content) {
        LIMITS.requireSize(content);
        Document known = ParsedContents.find(file.file(), format, content);
        if (known != null) return known;
        Document document = secrets.encrypt(file, format, content);
        LIMITS.requireSize(document.bytes());
        return document;
    }

    /** Returns the current content with some keys changed. */
    Document editKeys(FileSnapshot snapshot, List<KeyEdit> keys, SecretOptions options) {
        StoredRelease current = snapshot.readRelease(snapshot.present().stable());
        Document edited = Document.stored(
                snapshot.file().file(), snapshot.format(), current.release().text(), NodeLimits.parsing());
        for (KeyEdit each : keys) {
            edited = InheritedLists.copyInto(snapshot, edited, each);
            edited = options.plaintext()
                    ? KeyEdits.apply(edited, SecretMarks.respell(edited, each))
                    : SecretMarks.applyKeepingSecret(edited, each);
        }
        return encryptNext(snapshot, List.of(current), edited.bytes(), options);
    }

    private Document encryptNext(
            FileSnapshot snapshot, List<StoredRelease> replaced, Bytes content, SecretOptions options) {
        Document next = encrypt(snapshot.file(), snapshot.format(), content);
        ScalarReadings.warn(snapshot, next, replaced);
        if (options.plaintext()) return next;
        Set<NamedValue> selected = selectSecrets(snapshot, replaced, next, options, ContentParser::refusePlaceholder);
        requireNoOverriddenCredential(snapshot, replaced, next);
        Document encrypted = encryptUnmarked(snapshot, replaced, next, selected);
        return options.readsSecrets() && !replaced.isEmpty()
                ? UnchangedSecrets.keep(secrets, snapshot, replaced.getLast(), encrypted)
                : encrypted;
    }

    /** Only a value that takes effect can be encrypted. */
    private static void requireNoOverriddenCredential(
            FileSnapshot snapshot, List<StoredRelease> replaced, Document next) {
        Map<Integer, NamedValue> overridden = Credentials.findOverridden(next);
        if (overridden.isEmpty()) return;
        Set<NamedValue> stored = new HashSet<>();
        for (StoredRelease each : replaced)
            stored.addAll(Credentials.findOverridden(snapshot.parse(each)).values());
        overridden.forEach((start, each) -> {
            if (!stored.contains(each))
                throw TextPosition.of(next.text(), start)
                        .invalid("a later line overrides this value of " + each.key()
                                + ", so it would be stored in plaintext (expected: remove this line)");
        });
    }

    /** Returns the current content with its evident credentials encrypted. */
    public Document encryptCredentials(FileSnapshot snapshot) {
        Document current =
                snapshot.parse(snapshot.readRelease(snapshot.present().stable()));
        Set<NamedValue> credentials = Credentials.find(current);
        if (credentials.isEmpty()) return current;
        readers.requireAccess(snapshot, listKeys(credentials));
        return encryptSelected(snapshot, current, credentials);
    }

    /** Encrypts values that have no mark. The author is told of keys that were not secret before, and their readers must keep them. */
    private Document encryptUnmarked(
            FileSnapshot snapshot, List<StoredRelease> replaced, Document next, Set<NamedValue> selected) {
        if (selected.isEmpty()) return next;
        Set<String> known = new HashSet<>();
        for (StoredRelease each : replaced) known.addAll(SecretKeyIndex.listFields(snapshot.parse(each)));
        String keys = listKeys(
                selected.stream().filter(each -> !known.contains(each.field())).toList());
        if (keys.isEmpty()) return encryptSelected(snapshot, next, selected);
        readers.requireAccess(snapshot, keys);
        Document encrypted;
        try {
            encrypted = encryptSelected(snapshot, next, selected);
        } catch (AttuneException e) {
            throw new AttuneException(
                    e.code(),
                    keys + " must be encrypted, unless you pass --plaintext for a public value: " + e.getMessage(),
                    e);
        }
        RequestWarnings.addNote("Stored as a secret in " + snapshot.file().application() + "/"
                + snapshot.file().file() + ": " + keys
                + ". Applications need the permission read-secret. For a public value, pass --plaintext, or write the comment "
                + Credentials.PUBLIC + " KEY");
        return encrypted;
    }

    private static String listKeys(Collection<NamedValue> values) {
        List<String> keys = values.stream().map(NamedValue::key).distinct().toList();
        return String.join(", ", keys.subList(0, Math.min(KEYS_NAMED, keys.size())))
                + (keys.size() > KEYS_NAMED ? ", …" : "");
    }

    /**
     * Returns the values of a content that must be encrypted: the unmarked ones of secret keys, and its new credentials.
     *
     * @param onDoubt receives each value of a secret key that stays as it is, because it may be a password or have a placeholder
     */
    private Set<NamedValue> selectSecrets(
            FileSnapshot snapshot,
            List<StoredRelease> replaced,
            Document next,
            SecretOptions options,
            Consumer<NamedValue> onDoubt) {
        Set<NamedValue> selected = Credentials.find(next);
        Set<NamedValue> ofSecretKeys = new SecretSelector(secrets, snapshot, replaced, next, options).select();
        if (selected.isEmpty() && ofSecretKeys.isEmpty()) return selected;
        Set<NamedValue> stored = new HashSet<>();
        Map<String, String> values = new HashMap<>();
        for (StoredRelease release : replaced) {
            Document content = snapshot.parse(release);
            Credentials.find(content).forEach(each -> stored.add(toVisible(each)));
            NamedValue.list(content).forEach(each -> values.put(each.key(), each.value()));
        }
        selected.removeIf(each -> stored.contains(toVisible(each)));
        for (NamedValue each : ofSecretKeys)
            if (SecretSyntax.isLiteral(each.value())) selected.add(each);
            else if (!SecretValues.meansPlaceholders(each.value(), values.getOrDefault(each.key(), ""))) {
                if (!selected.contains(each)) onDoubt.accept(each);
            } else if (next.keys() != null && SecretValues.hasText(each.value())) selected.add(each);
        return selected;
    }

    /** Returns what a reader without {@code read-secret} learns from a value, in any spelling of its key. */
    private static NamedValue toVisible(NamedValue value) {
        return new NamedValue(value.field(), Secrets.mask(value.value()));
    }

    private Document encryptSelected(FileSnapshot snapshot, Document next, Set<NamedValue> selected) {
        if (selected.isEmpty()) return next;
        Set<String> supplied = new HashSet<>(next.suppliedSecrets());
        Bytes marked = Credentials.mark(next, selected, text -> {
            String ciphertext = secrets.sealed(snapshot.file(), text);
            supplied.add(ciphertext);
            return ciphertext;
        });
        Document encrypted = encrypt(snapshot.file(), next.format(), marked);
        supplied.addAll(encrypted.suppliedSecrets());
        return encrypted.withSuppliedSecrets(supplied);
    }

    /** A password can look like text around a placeholder, and either guess would do harm. */
    private static void refusePlaceholder(NamedValue value) {
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                value.key() + ": is a secret, and encryption would disable its placeholder (expected: "
                        + SecretSyntax.MARK
                        + " before each secret; attune put --plaintext replaces the file as it is)");
    }

    /**
     * Returns an earlier content in which the keys that have become secret since are encrypted. Its other credentials are encrypted too, unless
     * the file has their keys in plaintext now, or a reader would lose them.
     */
    Bytes restore(FileSnapshot snapshot, StoredRelease earlier, SecretOptions options) {
        if (options.plaintext()) return earlier.release().text();
        List<StoredRelease> current =
                snapshot.findRelease(snapshot.current()).stream().toList();
        Document content = snapshot.parse(earlier);
        Bytes marked = current.isEmpty() || !hasSecrets(current.getFirst())
                ? content.bytes()
                : SecretMarks.restoreKeepingSecrets(snapshot.parse(current.getFirst()), content);
        Document next = marked.equals(content.bytes()) ? content : encrypt(snapshot.file(), content.format(), marked);
        Set<NamedValue> selected = selectSecrets(snapshot, current, next, options, doubtful -> {});
        if (selected.isEmpty()) return next.bytes();
        Set<String> plaintext = new HashSet<>();
        current.forEach(each -> Credentials.find(snapshot.parse(each)).forEach(found -> plaintext.add(found.field())));
        selected.removeIf(each -> plaintext.contains(each.field()));
        try {
            return encryptUnmarked(snapshot, current, next, selected).bytes();
        } catch (AttuneException e) {
            // A rollback is the way out of an incident, so it is not refused for a value that the history shows anyway.
            if (e.code() == ErrorCode.OVERLOADED) throw e;
            return next.bytes();
        }
    }

    /** Returns the current content with its secrets encrypted by the node's first key. */
    Document reencrypt(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        StoredRelease current = snapshot.readRelease(snapshot.present().stable());
        return LIMITS.read(
                file,
                current.formatOf(file.file()),
                secrets.reencrypt(file, current.release().text()),
                NodeLimits.parsing());
    }

    /** Parses the whole next content of a file. */
    public Document parse(FileSnapshot snapshot, Bytes content, SecretOptions options) {
        return parse(snapshot, listReplaced(snapshot, null), content, options);
    }

    private Document parse(FileSnapshot snapshot, List<StoredRelease> replaced, Bytes content, SecretOptions options) {
        LIMITS.requireSize(content);
        Bytes marked = snapshot.current() == 0 ? content : fillNamedSecrets(snapshot, replaced.get(0), content);
        if (!options.plaintext())
            for (StoredRelease each : replaced) {
                Bytes restored = restoreMarks(snapshot, each, marked);
                // An empty value over a secret has become a bare mark.
                if (snapshot.current() > 0 && !restored.equals(marked))
                    restored = fillNamedSecrets(snapshot, each, restored);
                marked = restored;
            }
        // A restored mark hides how the value was written.
        if (snapshot.format() == Format.YAML && !marked.equals(content))
            ScalarReadings.warn(snapshot, snapshot.parse(Format.YAML, content), replaced);
        return encryptNext(snapshot, replaced, marked, options);
    }

    /** Returns the releases that instances have in place of a new content, the current one first. A new overlay replaces its default file. */
    static List<StoredRelease> listReplaced(FileSnapshot snapshot, @Nullable String rule) {
        Coordinate file = snapshot.file();
        FileSnapshot base = snapshot.current() > 0 || file.cluster().equals(Coordinate.DEFAULT_CLUSTER)
                ? snapshot
                : snapshot.readOther(new Coordinate(
                        file.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, file.file()));
        List<StoredRelease> replaced = new ArrayList<>();
        if (base.current() > 0) replaced.add(base.readRelease(base.current()));
        if (rule != null)
            snapshot.findCanaryRule(rule).ifPresent(found -> replaced.add(snapshot.readRelease(found.release())));
        return replaced;
    }

    /** Parses a content that was made from stored ones, such as that of a promotion. */
    public Document parseMerged(FileSnapshot snapshot, Bytes content, SecretOptions options) {
        return encryptNext(snapshot, listReplaced(snapshot, null), content, options);
    }

    /**
     * Parses the whole next content of a file for an author.
     *
     * @param rule the canary rule that gets the content; null for all instances
     */
    public Document parse(FileSnapshot snapshot, @Nullable String rule, Bytes content, ReleaseMetadata metadata) {
        Coordinate file = snapshot.file();
        Document document = parse(snapshot, listReplaced(snapshot, rule), content, SecretOptions.of(metadata, file));
        if (snapshot.requestedType() == null) return document;
        // Nacos clients read secrets without their marks, and send them back that way.
        // For a caller who may not read the secrets, a refusal would confirm a guess.
        if (metadata.mayReadSecrets() && snapshot.current() > 0) {
            for (long number : snapshot.present().served()) {
                StoredRelease served = snapshot.readRelease(number);
                if (!hasSecrets(served)) continue;
                Bytes readable = metadata.mayReadAllSecrets(file)
                        ? expandSecretReferences(file, served)
                        : served.release().text();
                ExposedSecrets.requireNone(secrets, file, readable, document);
            }
        }
        return ServedFormat.requireKnownEscapes(snapshot, content, document);
    }

    private static Bytes fillNamedSecrets(FileSnapshot snapshot, StoredRelease current, Bytes content) {
        if (!NamedSecrets.mayOccurIn(content)) return content;
        Coordinate file = snapshot.file();
        return NamedSecrets.fill(
                file.toString(), current.parse(file.file(), NodeLimits.parsing()), snapshot.format(), content);
    }

    private static Bytes restoreMarks(FileSnapshot snapshot, StoredRelease current, Bytes content) {
        if (!hasSecrets(current)) return content;
        // A release without a declared format may have been parsed as properties, although its type is another.
        Format currentFormat = Objects.requireNonNullElse(
                current.declaredFormat(), ServedFormat.findStored(snapshot).orElse(snapshot.format()));
        return SecretMarks.replaceKeepingSecrets(
                snapshot.file().file(),
                currentFormat,
                snapshot.requestedType() == null
                        ? current.release().text()
                        : expandSecretReferences(snapshot.file(), current),
                snapshot.format(),
                content,
                NodeLimits.parsing());
    }

    private static boolean hasSecrets(StoredRelease stored) {
        return SecretSyntax.mayHaveEncrypted(stored.release().text()) || refersToSecrets(stored);
    }

    private static boolean refersToSecrets(StoredRelease stored) {
        return !stored.bindings().isEmpty()
                && stored.bindings().values().stream().anyMatch(SecretMarks::isSecret);
    }

    /** Nacos clients get the value of a reference. Returns the content with the encrypted values in place of their references. */
    private static Bytes expandSecretReferences(Coordinate file, StoredRelease stored) {
        if (!refersToSecrets(stored)) return stored.release().text();
        Document document = stored.parse(file.file(), NodeLimits.parsing().forDelivery());
        Map<String, String> pieces = new TreeMap<>(stored.pieces(document.values(), NodeLimits.parsing()));
        pieces.values().removeIf(each -> !SecretMarks.isSecret(each));
        return KeyEdits.mapped(document, (key, value) -> Placeholders.filled(value, pieces));
    }
}
