package dev.attune.workflows.apply;

import dev.attune.api.apply.DriftResponse;
import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.memory.NodeLimits;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Describes the manual edits that a source keeps or overwrites, with the write of each. Blocks. */
final class ManualEdits {
    private static final int RELEASES_MAX = 200;
    private static final long BYTES_MAX = 16 << 20;
    private static final int NAMED_KEYS_MAX = 5;
    private static final int TEXT_LENGTH_MAX = 100;

    private ManualEdits() {}

    static List<String> describeKept(KeyspaceClient store, PreparedFile file) {
        return describe(store, file, "Keeps the manual edit of ", file.managed().listKept());
    }

    static List<String> describeOverwritten(KeyspaceClient store, PreparedFile file) {
        return describe(store, file, DriftResponse.OVERWRITES, file.managed().listOverwritten());
    }

    /** Returns one line for each write, newest first. Reads locally, so the node must have caught up with the file. */
    private static List<String> describe(KeyspaceClient store, PreparedFile file, String action, List<String> keys) {
        if (keys.isEmpty()) return List.of();
        Set<String> open = new LinkedHashSet<>(keys);
        List<String> notes = new ArrayList<>();
        StoredRelease newer = SourceBase.read(store, file.file(), file.base()).orElse(null);
        long bytes = 0;
        for (int i = 0; newer != null && !open.isEmpty() && i < RELEASES_MAX && bytes <= BYTES_MAX; i++) {
            Release release = newer.release();
            StoredRelease older =
                    SourceBase.read(store, file.file(), release.parent()).orElse(null);
            if (older != null && release.kind() != ReleaseKind.TUNING) {
                Set<String> written = new LinkedHashSet<>(
                        KeySet.between(parse(file, older), parse(file, newer)).names());
                written.retainAll(open);
                if (open.removeAll(written)) notes.add(action + name(written, file) + describe(release));
            }
            bytes += release.text().size();
            newer = older;
        }
        if (!open.isEmpty()) notes.add(action + name(open, file) + ".");
        return notes.stream().map(each -> each.replaceAll("\\R", " ")).toList();
    }

    private static Document parse(PreparedFile file, StoredRelease stored) {
        String name = file.file().file();
        return Document.storedOrBinary(
                name, stored.formatOf(name), stored.release().text(), NodeLimits.parsing());
    }

    private static String name(Collection<String> keys, PreparedFile file) {
        List<String> named = keys.stream()
                .limit(NAMED_KEYS_MAX)
                .map(key -> key.isEmpty() ? file.file().file() : Excerpts.truncate(key, TEXT_LENGTH_MAX))
                .toList();
        return String.join(", ", named)
                + (keys.size() > named.size() ? " and " + (keys.size() - named.size()) + " more" : "")
                + " in " + file.desired().path();
    }

    private static String describe(Release release) {
        String message = release.message().lines().findFirst().orElse("");
        return ", written by " + release.author() + " at "
                + Instant.ofEpochMilli(release.timeMillis()).truncatedTo(ChronoUnit.SECONDS)
                + (message.isEmpty() ? "." : ": \"" + Excerpts.truncate(message, TEXT_LENGTH_MAX) + "\"");
    }
}
