package dev.attune.services.write.edits;

import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Edits that take effect together. Imports and references between their files mean the new contents, in whichever order the edits are listed.
 *
 * @param metadata the author, message and time of the releases
 * @param single whether the request addresses just one file. Errors then do not name the file, and a retry of a successful write is no conflict
 */
public record Batch(List<FileEdit> edits, ReleaseMetadata metadata, Clearance clearance, boolean single) {
    // Every release stores the message.
    private static final int MESSAGES_LENGTH_MAX = 1_000_000;

    public Batch {
        edits = List.copyOf(edits);
        if (edits.size() > 1) {
            Set<Coordinate> files = new HashSet<>();
            for (FileEdit each : edits)
                if (!files.add(each.file())) throw FileRequests.invalid(each.file() + ": twice in one change");
        }
    }

    public Batch(List<FileEdit> edits, ReleaseMetadata metadata, Clearance clearance) {
        this(edits, metadata, clearance, false);
    }

    public static Batch ofOne(FileEdit edit, ReleaseMetadata metadata, Clearance clearance) {
        return new Batch(List.of(edit), metadata, clearance, true);
    }

    /** Returns what is stored with the release of one edit. A shortened message keeps its end, which names the change. */
    public ReleaseMetadata metadataOf(FileEdit edit, long rollout) {
        String message = metadata.message();
        int lengthMax = MESSAGES_LENGTH_MAX / edits.size();
        if (message.codePointCount(0, message.length()) > lengthMax)
            message = message.substring(0, message.offsetByCodePoints(0, lengthMax / 2)) + "…"
                    + message.substring(message.offsetByCodePoints(message.length(), 1 - lengthMax / 2));
        return new ReleaseMetadata(
                        metadata.author(), message, metadata.timeMillis(), edit.base(), rollout, metadata.kind())
                .withExemptions(metadata.exemptions());
    }

    /** Returns the failure of one file as the caller should see it. */
    public AttuneException describe(Coordinate file, AttuneException failure) {
        return single ? failure : new AttuneException(failure.code(), file + ": " + failure.getMessage(), failure);
    }
}
