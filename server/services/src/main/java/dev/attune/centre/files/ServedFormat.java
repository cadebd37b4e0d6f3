package dev.attune.centre.files;

import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileLayer;
import dev.attune.model.text.TextFile;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The format in which Nacos clients parse a file, where it differs from the format that Attune assumes. Nacos accepts any content under any
 * type, so Attune adopts this format only for a file that it must understand: one with secrets or a schema.
 */
final class ServedFormat {
    private ServedFormat() {}

    /**
     * Returns the format, unless Attune already uses it or the file is declared to have no keys.
     *
     * @param type the type that a request names; empty for the stored one, over which a declared format takes precedence
     */
    static Optional<Format> find(FileSnapshot snapshot, String type) {
        boolean declared = !snapshot.settings().format().isEmpty();
        if (declared && (type.isEmpty() || !snapshot.format().hasKeys())) return Optional.empty();
        String served = type.isEmpty() ? snapshot.settings().servedType() : type;
        return Stream.of(Format.values())
                .filter(each -> each.word().equals(served) && each.hasKeys() && each != snapshot.format())
                .filter(each -> each.isAllowedFor(snapshot.file().file()))
                .findFirst();
    }

    /** Returns the format that a release of this content declares; null to keep the setting. A declared format follows a new type. */
    static @Nullable Format choose(FileSnapshot snapshot, Edit edit, Bytes content) {
        String type = edit.servedType();
        if (type == null) return edit.format();
        return find(snapshot, type)
                .filter(served -> !snapshot.settings().schema().isEmpty()
                        || !snapshot.settings().format().isEmpty()
                        || hasSecretValues(TextFile.shown(content)))
                .orElse(null);
    }

    private static boolean hasSecretValues(String text) {
        return SecretMarks.isSecret(text) && !text.startsWith(SecretSyntax.MARK) && !SecretSyntax.isEncryptedFile(text);
    }

    /** Readers infer the format from the keys, and escape a decrypted secret for it. Flat YAML can have the same keys as properties. */
    static void requireUnambiguous(Coordinate file, Document content) {
        if (content.suppliedSecrets().isEmpty() || content.keys() == null || content.format() == Format.of(file.file()))
            return;
        Format inferred = Document.of(new FileLayer(file, 1, content.bytes(), content.keys(), Map.of(), false))
                .format();
        if ((inferred == Format.PROPERTIES) != (content.format() == Format.PROPERTIES))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The content is also valid " + inferred.word()
                            + ", so clients could get its secrets with the wrong escapes (expected: "
                            + (inferred == Format.PROPERTIES ? "each value with a secret in quotes)" : "name=value)"));
    }

    /** Returns the content. Fails with {@code FAILED_PRECONDITION} if new secrets were parsed in another format, which can alter or cut them. */
    static Document requireDeclared(FileSnapshot snapshot, String type, Document content) {
        if (content.suppliedSecrets().isEmpty() || !hasSecretValues(content.text())) return content;
        find(snapshot, type).map(Format::word).ifPresent(served -> {
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Nacos clients parse " + snapshot.file() + " as " + served + ", but its format is "
                            + snapshot.format().word() + ", so its secrets could be misread (expected: attune settings"
                            + " file FILE --format " + served + " first)");
        });
        return content;
    }
}
