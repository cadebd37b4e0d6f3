package dev.attune.centre.files;

import dev.attune.centre.secrets.ExposedSecrets;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.Draft;
import dev.attune.config.release.Pointer;
import dev.attune.http.memory.LargeWork;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Parses and encrypts the content of one write, for each of its attempts. Used by one thread at a time. */
final class ContentParser {
    private final FileWrites writes;
    private final Bytes content;
    private final boolean mayReadSecrets;
    private final Map<Format, CompletableFuture<Document>> parsed = new EnumMap<>(Format.class);

    ContentParser(FileWrites writes, Bytes content, Draft draft) {
        this.writes = writes;
        this.content = content;
        this.mayReadSecrets = draft.mayReadSecrets();
    }

    CompletableFuture<Document> parse(FileSnapshot snapshot) {
        if (snapshot.requestedType() == null) return parseAsGiven(snapshot);
        // Nacos clients read secrets without their marks, and send them back that way.
        return writes.readCurrentContent(snapshot)
                .thenCompose(current -> SecretSyntax.mayHaveEncrypted(current)
                        ? parseKeepingSecrets(snapshot, current)
                        : parseAsGiven(snapshot))
                .thenApply(document -> ServedFormat.requireKnownEscapes(snapshot, content, document))
                .thenCompose(document -> checkCanaryReleases(snapshot, document));
    }

    private CompletableFuture<Document> parseAsGiven(FileSnapshot snapshot) {
        return parsed.computeIfAbsent(
                snapshot.format(),
                format -> CompletableFuture.supplyAsync(
                        () -> writes.parseAndEncrypt(snapshot.file(), format, content),
                        LargeWork.executorFor(content.size(), writes.workers())));
    }

    private CompletableFuture<Document> parseKeepingSecrets(FileSnapshot snapshot, Bytes current) {
        Coordinate file = snapshot.file();
        Format format = snapshot.format();
        return CompletableFuture.supplyAsync(
                        () -> writes.parseAndEncrypt(
                                file, format, SecretMarks.replaceKeepingSecrets(file.file(), format, current, content)),
                        LargeWork.executorFor(current.size() + content.size(), writes.workers()))
                .thenCompose(document -> requireNoExposure(file, current, document));
    }

    private CompletableFuture<Document> checkCanaryReleases(FileSnapshot snapshot, Document document) {
        CompletableFuture<Document> checked = CompletableFuture.completedFuture(document);
        for (long number : snapshot.pointer()
                .filter(each -> !each.isDeleted())
                .map(Pointer::served)
                .orElse(Set.of()))
            if (number != snapshot.present().stable())
                checked = checked.thenCompose(same -> writes.readRelease(snapshot, number))
                        .thenCompose(stored -> requireNoExposure(
                                snapshot.file(), stored.release().text(), document));
        return checked;
    }

    /** For a caller who may not read the secrets, a refusal would confirm a guess. */
    private CompletableFuture<Document> requireNoExposure(Coordinate file, Bytes released, Document document) {
        if (!mayReadSecrets || !SecretSyntax.mayHaveEncrypted(released))
            return CompletableFuture.completedFuture(document);
        return CompletableFuture.runAsync(
                        () -> ExposedSecrets.requireNone(writes.secrets(), file, released, document),
                        LargeWork.executorFor(released.size() + content.size(), writes.workers()))
                .thenApply(checked -> document);
    }
}
