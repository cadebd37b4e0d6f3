package dev.attune.services.files.outcomes;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.StoreView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The record that remains of an erased environment or application. Caches, clients and audit records identify a content by its file and
 * release number, so a successor must not use those numbers again.
 *
 * @param lastRelease the highest release number of any of its files
 */
public record ErasedName(long lastRelease) {
    /** @param application empty for the environment itself */
    public static Bytes key(String environment, String application) {
        return SystemKeys.of("erased/" + environment + (application.isEmpty() ? "" : "/" + application));
    }

    /** Returns 0 for a name that was never erased. */
    public static long readLastRelease(@Nullable KeyValue stored) {
        return stored == null
                ? 0
                : Records.read(stored.value(), ErasedName.class).lastRelease();
    }

    /** Returns whether a release number is from before the file's application or environment was erased. */
    public static boolean covers(StoreView view, Coordinate file, long release) {
        return view.getAll(List.of(key(file.environment(), ""), key(file.environment(), file.application()))).stream()
                .anyMatch(each -> release <= readLastRelease(each));
    }

    /** Returns whether the file's application was erased after a revision. */
    public static boolean isErasedAfter(StoreView view, Coordinate file, long revision) {
        return view.get(key(file.environment(), file.application()))
                .filter(each -> each.modRevision() > revision)
                .isPresent();
    }
}
