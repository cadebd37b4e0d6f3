package dev.attune.services.files.read;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Collects one page of an environment's files. Not thread-safe. */
final class FilePages {
    private final KeyspaceClient reads;
    private final FilePermissions rights;
    private final Bytes end;
    private final int limit;
    private final List<FileListing.Entry> files = new ArrayList<>();

    FilePages(KeyspaceClient reads, FilePermissions rights, String environment, int limit) {
        this.reads = reads;
        this.rights = rights;
        this.end = FileKeys.ofEnvironment(environment).end();
        this.limit = limit;
    }

    /** Skips from application to application, past the releases of each. */
    FileListing from(Bytes key, ReadLevel level) {
        Bytes start = key;
        ReadLevel pageLevel = level;
        while (true) {
            KeyspaceClient.Found first = reads.found(
                    Operation.Range.of(new KeyRange(start, end)).withLimit(1).withView(Operation.View.KEYS_ONLY),
                    pageLevel);
            if (first.keyValues().isEmpty()) return new FileListing(first.revision(), files);
            pageLevel = ReadLevel.atLeast(first.revision());
            Bytes next = first.keyValues().get(0).key();
            Coordinate any = FileKeys.parse(next).file();
            Bytes pointersEnd =
                    FileKeys.pointers(any.environment(), any.application()).end();
            Optional<Coordinate> last = next.compareTo(pointersEnd) < 0
                    ? add(new KeyRange(next, pointersEnd), pageLevel)
                    : Optional.empty();
            if (files.size() == limit)
                return new FileListing(
                        files.stream()
                                .mapToLong(each -> each.pointer().revision())
                                .reduce(first.revision(), Math::max),
                        files);
            start = last.map(FileKeys::behindPointer)
                    .orElse(FileKeys.ofApplication(any.environment(), any.application())
                            .end());
        }
    }

    /** Adds as many files of a range as can still fit, and returns the last one that it looked at. */
    private Optional<Coordinate> add(KeyRange pointers, ReadLevel level) {
        AtomicReference<@Nullable Coordinate> last = new AtomicReference<>();
        // A few at a time, because canary rules can make pointers large.
        reads.each(pointers, limit - files.size(), level, each -> {
            Pointer pointer = Pointer.decode(each);
            Coordinate file = FileKeys.parse(each.key()).file();
            last.set(file);
            if (!pointer.isDeleted() && rights.allows(Verb.READ, file)) files.add(new FileListing.Entry(file, pointer));
        });
        return Optional.ofNullable(last.get());
    }
}
