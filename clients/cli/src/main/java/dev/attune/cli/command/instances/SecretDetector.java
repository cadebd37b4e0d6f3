package dev.attune.cli.command.instances;

import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.process.VariableSources;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Placeholders;
import dev.attune.model.text.TextFile;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Recognizes the values that have a secret, in a configuration that the server has decrypted. */
final class SecretDetector {
    private final Set<String> secrets = new HashSet<>();

    SecretDetector(ConfigSnapshot snapshot) {
        for (FileContent file : snapshot.files().values()) secrets.addAll(MaskedSecrets.listPlaintexts(file));
    }

    /** Adds the secrets of a {@code .env} file. It arrives as decrypted text, so they are the variables that the stored text does not have in plaintext. */
    void addDotenv(FileApi api, FileContent file, Map<String, String> variables) {
        if (file.layers().isEmpty() || !MaskedSecrets.mayHaveSecrets(file)) return;
        FileLayer layer = file.layers().get(0);
        String stored = TextFile.shown(
                Bytes.wrap(api.content(layer.file(), layer.release()).bytes()));
        // A secret reaches to the end of its line, so such a line may lack its closing quote.
        String plainLines = stored.lines()
                .filter(line -> !line.contains(SecretSyntax.ENCRYPTED_START))
                .collect(Collectors.joining("\n"));
        Map<String, String> plain =
                VariableSources.parseDotenv(Bytes.utf8(plainLines)).orElse(Map.of());
        variables.forEach((name, value) -> {
            if (!value.isEmpty() && !value.equals(plain.get(name))) secrets.add(value);
        });
    }

    /** Returns whether the value contains a secret. A placeholder can bring one into any key. */
    boolean isSecret(String value) {
        String escaped = Placeholders.ofText(value);
        return secrets.stream().anyMatch(secret -> escaped.contains(secret) || value.contains(secret));
    }
}
