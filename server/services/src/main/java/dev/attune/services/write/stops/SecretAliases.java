package dev.attune.services.write.stops;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.secrets.Secrets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives equal secrets one ciphertext, because each run of a pipeline encrypts them again. A match confirms a guess, so a stopped secret that the
 * caller may not compare counts as equal to every new one.
 *
 * @param supplied the ciphertexts that this request has made
 * @param plaintexts decrypts a secret; empty if the caller may not compare it
 */
public record SecretAliases(Set<String> supplied, Function<String, Optional<Bytes>> plaintexts) {
    /** Compares only ciphertexts. */
    public static final SecretAliases NONE = new SecretAliases(Set.of(), any -> Optional.empty());

    /** Returns the plaintext of a secret; empty if it cannot be decrypted. */
    public static Optional<Bytes> decrypt(Secrets secrets, Coordinate file, String ciphertext) {
        try {
            return Optional.of(secrets.revealContent(file, Format.TEXT, Bytes.utf8(ciphertext), null));
        } catch (AttuneException e) {
            return Optional.empty();
        }
    }

    /** Returns the function that replaces the ciphertexts in a text, for one stopped edit. It is not thread-safe. */
    UnaryOperator<String> forEdit(@Nullable Document before, @Nullable Document after, @Nullable Document current) {
        Map<Bytes, String> byPlaintext = new HashMap<>();
        Map<String, String> aliases = new HashMap<>();
        UnaryOperator<String> alias = ciphertext -> aliases.computeIfAbsent(
                ciphertext,
                own -> plaintexts
                        .apply(own)
                        .map(plaintext -> byPlaintext.computeIfAbsent(plaintext, any -> own))
                        .orElse(own));
        Set<String> accepted =
                Stream.concat(list(before), list(current)).map(alias).collect(Collectors.toSet());
        List<String> hidden = list(after)
                .filter(each ->
                        !accepted.contains(each) && plaintexts.apply(each).isEmpty())
                .toList();
        if (!hidden.isEmpty())
            for (String each : Stream.concat(list(after), supplied.stream()).toList())
                if (!accepted.contains(alias.apply(each))) aliases.put(each, hidden.get(0));
        return text -> text.indexOf('{') < 0
                ? text
                : SecretSyntax.ENCRYPTED.matcher(text).replaceAll(match -> alias.apply(match.group()));
    }

    private static Stream<String> list(@Nullable Document content) {
        return content == null ? Stream.empty() : Secrets.tokens(TextFile.shown(content.bytes())).stream();
    }
}
