package dev.attune.services.instances;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.files.FileLocation;
import dev.attune.api.instances.CrashInfo;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the crashes that still need attention. Thread-safe; blocks. */
public final class CrashService {

    private final KeyspaceClient store;
    private final Clock clock;

    public CrashService(KeyspaceClient store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns those whose application the caller may read. An empty application means all. */
    public List<CrashInfo> list(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        return store
                .range(KeyRange.prefix(CrashReport.key(new InstanceScope(environment, application))), ReadLevel.STALE)
                .stream()
                .map(each -> CrashReport.decode(each.value()))
                .filter(each -> caller.rights().allows(Verb.READ, environment, each.application(), ""))
                .filter(each ->
                        OpenCrashes.isOpen(store, each, clock.millis(), hasInstances(environment, each.application())))
                .map(each -> toInfo(caller, each))
                .toList();
    }

    private boolean hasInstances(String environment, String application) {
        return store.range(InstanceSummary.range(new InstanceScope(environment, application)), ReadLevel.STALE).stream()
                .anyMatch(each -> InstanceSummary.decode(each.value()).instances() > 0);
    }

    private static CrashInfo toInfo(Principal caller, CrashReport report) {
        Coordinate file = report.suspect().file();
        boolean readable = caller.rights().allows(Verb.READ, file);
        return new CrashInfo(
                file.environment(),
                report.application(),
                readable ? new FileLocation(file.environment(), file.application(), file.cluster(), file.file()) : null,
                readable ? report.suspect().release() : null,
                report.times().size(),
                ApiValues.time(report.suspect().timeMillis()),
                report.died(),
                report.instances(),
                report.toUndoCommand(),
                toSinceStart(caller, report));
    }

    private static CrashInfo.@Nullable SinceStart toSinceStart(Principal caller, CrashReport report) {
        CrashReport.SinceStart since = report.sinceStart();
        if (since == null) return null;
        String environment = report.suspect().file().environment();
        boolean readable = since.files().stream()
                .allMatch(each -> caller.rights().allows(Verb.READ, environment, report.application(), each));
        return new CrashInfo.SinceStart(since.newVersion(), readable ? since.changes() : null);
    }
}
