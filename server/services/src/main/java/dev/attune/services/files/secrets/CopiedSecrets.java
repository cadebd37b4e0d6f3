package dev.attune.services.files.secrets;

import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.AuthorPermissions;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The encrypted values that an author pastes into a file. They become secrets of that file, so they must not come from a file that is closed to
 * the author.
 */
public final class CopiedSecrets {
    private final AuthorPermissions author;
    private final Coordinate file;
    private final Document content;
    private final List<MatchResult> pasted;

    private CopiedSecrets(AuthorPermissions author, Coordinate file, Document content, List<MatchResult> pasted) {
        this.author = author;
        this.file = file;
        this.content = content;
        this.pasted = pasted;
    }

    /**
     * Finds those that need a check; empty if there are none.
     *
     * @param current reads the file's current content, or returns an empty one
     */
    public static Optional<CopiedSecrets> find(
            AuthorPermissions author,
            Coordinate file,
            FileSettings settings,
            Document content,
            Supplier<Bytes> current) {
        // An editor of the whole application may reorganize it, but other applications read the secrets of a public
        // file.
        boolean isPublic = settings.shared() || FlagSources.isShared(file);
        if (author.readsAllSecrets(file) || (author.editsAll(file) && !author.readsSecrets(file) && !isPublic))
            return Optional.empty();
        List<MatchResult> stored = Stream.concat(Stream.of(TextFile.shown(content.bytes())), content.values().stream())
                .flatMap(CopiedSecrets::match)
                .filter(each -> each.group(2).equals(file.application())
                        && !content.suppliedSecrets().contains(each.group())
                        && !SecretSyntax.hasUnset(each.group()))
                .toList();
        if (stored.isEmpty()) return Optional.empty();
        Set<String> own =
                match(TextFile.shown(current.get())).map(ValueCipher::readId).collect(Collectors.toSet());
        List<MatchResult> pasted = stored.stream()
                .filter(each -> !own.contains(ValueCipher.readId(each)))
                .toList();
        return pasted.isEmpty() ? Optional.empty() : Optional.of(new CopiedSecrets(author, file, content, pasted));
    }

    private static Stream<MatchResult> match(String text) {
        return text.contains(SecretSyntax.ENCRYPTED_START)
                ? SecretSyntax.ENCRYPTED.matcher(text).results()
                : Stream.empty();
    }

    /** Fails with {@code PERMISSION_DENIED} for the first of them that the author may not copy. Blocks. */
    public void requirePermitted(KeyspaceClient store) {
        SecretLocator permitted = new SecretLocator(
                        store, file.environment(), file.application(), this::mayCopyFrom, ReadLevel.LINEARIZABLE)
                .withChanges();
        SecretLocator others = new SecretLocator(
                        store, file.environment(), file.application(), each -> !mayCopyFrom(each), ReadLevel.STALE)
                .withChanges()
                .withReferences();
        for (MatchResult each : pasted) {
            if (permitted.find(each).isPresent()) continue;
            Optional<Coordinate> source = others.find(each);
            // The encryption API returns values that no file has.
            if (source.isPresent())
                throw new AttuneException(
                        ErrorCode.PERMISSION_DENIED,
                        Secrets.locate(
                                        content,
                                        each.group(),
                                        Math.max(0, content.text().indexOf(each.group())))
                                + ": a secret of another file (expected: a token with the permission read-secret on "
                                + file.environment() + "/" + file.application() + "/"
                                + source.get().file() + ", or the value written as {secret}…)");
        }
    }

    /** An author who cannot read the copy may also take it from another overlay. */
    private boolean mayCopyFrom(Coordinate source) {
        return author.readsSecrets(source)
                || (!author.readsSecrets(file) && source.file().equals(file.file()));
    }
}
