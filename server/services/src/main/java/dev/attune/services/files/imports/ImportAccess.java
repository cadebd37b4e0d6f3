package dev.attune.services.files.imports;

import dev.attune.config.format.Document;
import dev.attune.config.release.AuthorPermissions;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import java.util.Map;

/** Keeps an author from reading a private file of the application by importing it, or by a reference to one of its keys. */
public final class ImportAccess {
    private ImportAccess() {}

    /**
     * Fails with {@code PERMISSION_DENIED} if a content gets a new import of, or reference to, such a file. The grant must cover all of its
     * overlays, because the deletion of one exposes the next. Waits for no other node.
     */
    public static void requirePermitted(
            KeyspaceClient store, AuthorPermissions author, Coordinate file, Document content) {
        if (author.editsAll(file)) return;
        Map<String, FileName> links = new ReferenceResolver(file, content).listLinks();
        links.values()
                .removeIf(each -> !each.application().equals(file.application())
                        || author.readsSibling(file, each.file())
                        || store.one(
                                        FileSettings.key(file.environment(), file.application(), each.file()),
                                        ReadLevel.STALE)
                                .filter(settings ->
                                        FileSettings.decode(settings.value()).shared())
                                .isPresent());
        if (links.isEmpty()) return;
        store.one(FileKeys.pointer(file), ReadLevel.STALE)
                .flatMap(each ->
                        store.one(FileKeys.release(file, Pointer.decode(each).stable()), ReadLevel.STALE))
                .map(each -> StoredRelease.decode(each).parse(file.file(), NodeLimits.parsing()))
                .ifPresent(current -> links.keySet()
                        .removeAll(
                                new ReferenceResolver(file, current).listLinks().keySet()));
        if (!links.isEmpty())
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "A new import or reference names a private file (expected: a token with the permission read on "
                            + file.environment() + "/"
                            + links.values().iterator().next() + ")");
    }
}
