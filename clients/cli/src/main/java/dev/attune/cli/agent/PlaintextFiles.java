package dev.attune.cli.agent;

import dev.attune.client.config.ConfigSnapshot;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.text.TextFile;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;

/** Produces the content that a program reads: as released, with each secret in plaintext and quoted for the format. */
final class PlaintextFiles {
    private PlaintextFiles() {}

    /**
     * Returns the content by file name.
     *
     * @throws AttuneException if the plaintext of a secret is not available or cannot be written in its position
     */
    static Map<String, Bytes> of(ConfigSnapshot snapshot) {
        MaskedSecrets.requireNone(snapshot.files().values());
        Map<String, Bytes> files = new TreeMap<>();
        snapshot.files().forEach((name, file) -> files.put(name, decrypt(file)));
        return files;
    }

    private static Bytes decrypt(FileContent file) {
        if (SecretSyntax.findEncrypted(TextFile.shown(file.text())).isEmpty()) return file.text();
        if (file.keys() == null || file.layers().isEmpty()) throw notDecrypted(file.file());
        Map<String, String> plaintexts = file.layers().get(0).replaced();
        return KeyEdits.mapped(
                Document.of(file.layers().get(0)),
                (key, value) -> SecretSyntax.ENCRYPTED.matcher(value).replaceAll(encrypted -> {
                    String escaped = plaintexts.get(encrypted.group());
                    if (escaped == null) throw notDecrypted(key + " in " + file.file());
                    return Matcher.quoteReplacement(escaped.replace("$${", "${"));
                }));
    }

    private static AttuneException notDecrypted(String name) {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                name + ": a secret that the node has not decrypted (expected: a node of the current version)");
    }
}
