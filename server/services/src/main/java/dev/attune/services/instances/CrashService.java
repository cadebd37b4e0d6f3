package dev.attune.services.instances;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.files.FileLocation;
import dev.attune.api.instances.CrashInfo;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Lists the crashes that still need attention. Thread-safe; blocks. */
public final class CrashService {
    private static final Duration SHOWN_WITH_INSTANCES = Duration.ofHours(1);
    private static final Duration SHOWN_WITHOUT_INSTANCES = Duration.ofHours(24);
    private static final int RELEASES_MAX = 20;

    private final KeyspaceClient store;
    private final Clock clock;

    public CrashService(KeyspaceClient store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns those whose application and file the caller may read. An empty application means all. */
    public List<CrashInfo> list(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        return store
                .range(KeyRange.prefix(CrashReport.key(new InstanceScope(environment, application))), ReadLevel.STALE)
                .stream()
                .map(each -> CrashReport.decode(each.value()))
                .filter(each -> caller.rights().allows(Verb.READ, environment, each.application(), "")
                        && caller.rights().allows(Verb.READ, each.suspect().file()))
                .filter(this::isOpen)
                .map(CrashService::toInfo)
                .toList();
    }

    /** A rollback of the file ends a report. Any other release does once an instance is back. */
    private boolean isOpen(CrashReport report) {
        Coordinate file = report.suspect().file();
        long age = clock.millis() - report.suspect().timeMillis();
        if (age > SHOWN_WITHOUT_INSTANCES.toMillis()) return false;
        long current = store.one(FileKeys.pointer(file), ReadLevel.STALE)
                .map(each -> Pointer.decode(each).stable())
                .orElse(0L);
        if (store
                .range(
                        InstanceSummary.range(new InstanceScope(file.environment(), report.application())),
                        ReadLevel.STALE)
                .stream()
                .anyMatch(each -> InstanceSummary.decode(each.value()).instances() > 0))
            return current == report.current() && age < SHOWN_WITH_INSTANCES.toMillis();
        Set<ReleaseKind> later = EnumSet.noneOf(ReleaseKind.class);
        store.each(
                FileKeys.releases(file, report.current() + 1, Long.MAX_VALUE),
                RELEASES_MAX,
                ReadLevel.STALE,
                each -> later.add(StoredRelease.decode(each).release().kind()));
        return current > 0 && !later.contains(ReleaseKind.ROLLBACK);
    }

    private static CrashInfo toInfo(CrashReport report) {
        Coordinate file = report.suspect().file();
        return new CrashInfo(
                report.application(),
                new FileLocation(file.environment(), file.application(), file.cluster(), file.file()),
                report.suspect().release(),
                ApiValues.time(report.suspect().timeMillis()),
                report.died(),
                report.instances(),
                report.toUndoCommand());
    }
}
