package dev.attune.services.files.checks;

import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileLayer;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The format in which Nacos clients parse a file, where it differs from the format that Attune assumes. Nacos accepts any content under any
 * type, so Attune adopts this format only for a file that it must understand: one with secrets or a schema.
 */
public final class ServedFormat {
    private ServedFormat() {}

    /** Returns the format, unless Attune already uses it. A declared format takes precedence over the stored type. */
    public static Optional<Format> find(FileSnapshot snapshot) {
        boolean declared = !snapshot.settings().format().isEmpty();
        if (declared && !snapshot.format().hasKeys()) return Optional.empty();
        return parseType(snapshot, snapshot.requestedType())
                .or(() -> declared ? Optional.empty() : findStored(snapshot))
                .filter(each -> each != snapshot.format());
    }

    /** Returns the format in which Nacos clients parse the current release, if they get a type with it. */
    public static Optional<Format> findStored(FileSnapshot snapshot) {
        return parseType(snapshot, snapshot.settings().servedType());
    }

    private static Optional<Format> parseType(FileSnapshot snapshot, @Nullable String type) {
        if (type == null || type.isEmpty()) return Optional.empty();
        return Stream.of(Format.values())
                .filter(each -> each.word().equals(type)
                        && each.hasKeys()
                        && each.isAllowedFor(snapshot.file().file()))
                .findFirst();
    }

    /** Returns the snapshot with the format that a Nacos publication declares. Without a schema, a declared format follows a new type. */
    public static FileSnapshot adopt(FileSnapshot snapshot, Bytes content) {
        Format served = find(snapshot).orElse(null);
        if (served == null || snapshot.requestedType() == null) return snapshot;
        boolean hasSchema = !snapshot.settings().schema().isEmpty();
        boolean adopts = snapshot.settings().format().isEmpty()
                ? hasSchema || hasSecretValues(TextFile.shown(content))
                : !hasSchema;
        return adopts ? snapshot.withFormat(served) : snapshot;
    }

    /** Returns the document. Without a suffix or a type, nothing says whether a backslash in a secret is an escape. */
    public static Document requireKnownEscapes(FileSnapshot snapshot, Bytes given, Document document) {
        boolean assumed = snapshot.format() == Format.PROPERTIES
                && !snapshot.file().file().contains(".")
                && snapshot.settings().format().isEmpty()
                && parseType(snapshot, snapshot.requestedType())
                        .or(() -> findStored(snapshot))
                        .isEmpty();
        if (assumed
                && !document.suppliedSecrets().isEmpty()
                && hasSecretValues(document.text())
                && countBackslashes(TextFile.shown(given)) > countBackslashes(document.text()))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "A secret has a backslash, whose meaning depends on the format (expected: a type such as properties or json, or a dataId with a suffix)");
        return document;
    }

    private static long countBackslashes(String text) {
        return text.chars().filter(each -> each == '\\').count();
    }

    private static boolean hasSecretValues(String text) {
        return SecretMarks.isSecret(text) && !text.startsWith(SecretSyntax.MARK) && !SecretSyntax.isEncryptedFile(text);
    }

    /** Readers infer the format from the keys, and escape a decrypted secret for it. Flat YAML can have the same keys as properties. */
    static void requireUnambiguous(Coordinate file, Document content) {
        if (content.suppliedSecrets().isEmpty() || content.keys() == null || content.format() == Format.of(file.file()))
            return;
        Format inferred = Document.of(
                        new FileLayer(file, 1, content.bytes(), content.keys(), Map.of(), false), NodeLimits.parsing())
                .format();
        if ((inferred == Format.PROPERTIES) != (content.format() == Format.PROPERTIES))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The content is also valid " + inferred.word()
                            + ", so clients could get its secrets with the wrong escapes (expected: "
                            + (inferred == Format.PROPERTIES ? "each value with a secret in quotes)" : "name=value)"));
    }

    /** Fails with {@code FAILED_PRECONDITION} if secrets, a schema or an edit were processed in another format than the served one. */
    static void requireDeclared(FileSnapshot snapshot, Document content) {
        Format served = find(snapshot).orElse(null);
        if (served == null) return;
        boolean hasNewSecrets = !content.suppliedSecrets().isEmpty() && hasSecretValues(content.text());
        if (hasNewSecrets
                || !snapshot.settings().schema().isEmpty()
                || (snapshot.requestedType() == null && !isValid(content, served)))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Nacos clients parse " + snapshot.file() + " as " + served.word() + ", but its format is "
                            + snapshot.format().word()
                            + ", so its keys could be misread (expected: attune file settings FILE --format "
                            + served.word() + " first)");
    }

    private static boolean isValid(Document content, Format format) {
        return SecretSyntax.isEncryptedFile(content.text())
                || Documents.findKeys(content.file(), format, content.bytes(), NodeLimits.parsing())
                        .isPresent();
    }
}
