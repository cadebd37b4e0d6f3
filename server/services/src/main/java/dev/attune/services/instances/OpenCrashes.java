package dev.attune.services.instances;

import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.GoodStarts;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Decides how long a crash report needs attention. Blocks. */
public final class OpenCrashes {
    private static final Duration SHOWN_WITH_INSTANCES = Duration.ofHours(1);
    private static final Duration SHOWN_WITHOUT_INSTANCES = Duration.ofHours(24);
    private static final int PAGE_SIZE = 20;

    private OpenCrashes() {}

    /** A rollback past the earliest release ends a report, as a good start ends one about new processes. A new content of that file does once an instance is back. */
    public static boolean isOpen(KeyspaceClient store, CrashReport report, long nowMillis, boolean hasInstances) {
        CrashReport.Suspect suspect = report.suspect();
        CrashReport.SinceStart since = report.sinceStart();
        if (since != null && hasStartedWell(store, report, since)) return false;
        if (nowMillis - (since == null ? suspect.reachedMillis() : since.diedMillis())
                > (hasInstances ? SHOWN_WITH_INSTANCES : SHOWN_WITHOUT_INSTANCES).toMillis()) return false;
        long current = store.one(FileKeys.pointer(suspect.file()), ReadLevel.STALE)
                .map(each -> Pointer.decode(each).stable())
                .orElse(0L);
        if (suspect.release() == 0) return current == 0;
        if (current <= report.current()) return current >= suspect.release();
        Set<String> suspected = new HashSet<>();
        AtomicBoolean open = new AtomicBoolean(true);
        store.each(
                FileKeys.releases(suspect.file(), suspect.release(), current + 1), PAGE_SIZE, ReadLevel.STALE, each -> {
                    Release later = StoredRelease.decode(each).release();
                    boolean isNew = suspected.add(later.sha256());
                    if (isNew
                            && later.number() > report.current()
                            && (hasInstances || later.kind() == ReleaseKind.ROLLBACK)) open.set(false);
                });
        return open.get();
    }

    private static boolean hasStartedWell(KeyspaceClient store, CrashReport report, CrashReport.SinceStart since) {
        Bytes key = GoodStarts.key(new InstanceScope(report.suspect().file().environment(), report.application()));
        return GoodStarts.decode(store.one(key, ReadLevel.STALE)).starts().stream()
                .anyMatch(each -> each.timeMillis() > since.diedMillis()
                        && GoodStarts.outlasts(each.uptimeMillis(), since.uptimeMillis()));
    }
}
