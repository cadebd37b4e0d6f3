package dev.attune.services.files.read;

import dev.attune.config.edit.WithheldSecrets;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.config.Release;
import dev.attune.services.base.memory.NodeLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One release of a file as read.
 *
 * @param pointer the file's pointer, which names its current release
 * @param revision the store's revision of the read
 * @param withholds whether programs do not get its secrets that have no value
 */
public record FileView(Release release, Format format, Pointer pointer, long revision, boolean withholds) {
    /** Returns the content without the secrets that programs do not get. */
    Bytes toDelivered(String file) {
        if (!withholds) return release.text();
        if (WithheldSecrets.isWholeFile(release.text()))
            throw new AttuneException(ErrorCode.NOT_FOUND, SecretSyntax.describeWithheld(List.of(file)));
        return WithheldSecrets.remove(Document.stored(file, format, release.text(), NodeLimits.parsing()), Map.of());
    }

    public boolean isCurrent() {
        return pointer.stable() == release.number();
    }

    /** Returns the keys with their secrets encrypted; empty if the release has none. */
    public Optional<Map<String, String>> keys(String file) {
        return Documents.findKeys(file, format, release.text(), NodeLimits.parsing())
                .map(keys -> PackedKeys.pack(keys, release.sha256()));
    }
}
