package dev.attune.services.pipeline;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.NamedSecrets;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.Release;
import dev.attune.services.checks.ServedFormat;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.secrets.ExposedSecrets;
import dev.attune.services.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Turns what an author sends into a parsed content with encrypted secrets. Thread-safe; blocks. */
final class ContentParser {
    static final FilePlanner LIMITS = new FilePlanner(Release.TEXT_BYTES_MAX);

    private final Secrets secrets;

    ContentParser(Secrets secrets) {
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
    Document editKeys(FileSnapshot snapshot, List<KeyEdit> keys, boolean plaintext) {
        Bytes content =
                snapshot.readRelease(snapshot.present().stable()).release().text();
        Document edited = Document.stored(snapshot.file().file(), snapshot.format(), content, NodeLimits.parsing());
        for (KeyEdit each : keys)
            edited = plaintext ? KeyEdits.apply(edited, each) : SecretMarks.applyKeepingSecret(edited, each);
        return encryptNext(snapshot, edited.bytes(), plaintext);
    }

    /** Encrypts the next content of a file. An overlay keeps the secret marks of its default file. */
    private Document encryptNext(FileSnapshot snapshot, Bytes content, boolean plaintext) {
        return encrypt(
                snapshot.file(), snapshot.format(), plaintext ? content : OverlaySecrets.mark(snapshot, content));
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

    /** Parses the whole next content of a file. Unless {@code plaintext} is set, a value that replaces a secret is encrypted too. */
    Document parse(FileSnapshot snapshot, Bytes content, boolean plaintext) {
        LIMITS.requireSize(content);
        if (snapshot.current() == 0) return encryptNext(snapshot, content, plaintext);
        StoredRelease current = snapshot.readRelease(snapshot.current());
        Bytes filled = fillNamedSecrets(snapshot, current, content);
        return encryptNext(snapshot, plaintext ? filled : restoreMarks(snapshot, current, filled), plaintext);
    }

    /** Parses the content of a canary rule, whose earlier content may have secrets of its own. */
    Document parseCanary(FileSnapshot snapshot, String rule, Bytes content, ReleaseMetadata metadata) {
        Bytes marked = content;
        LIMITS.requireSize(content);
        for (GrayRule each : snapshot.pointer().map(Pointer::gray).orElse(List.of()))
            if (each.name().equals(rule) && !metadata.has(Exemption.PLAINTEXT))
                marked = restoreMarks(snapshot, snapshot.readRelease(each.release()), content);
        return parse(snapshot, marked, metadata);
    }

    /** Parses the whole next content of a file for an author. */
    Document parse(FileSnapshot snapshot, Bytes content, ReleaseMetadata metadata) {
        Coordinate file = snapshot.file();
        Document document = parse(snapshot, content, metadata.has(Exemption.PLAINTEXT));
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
