package dev.attune.workflows.bake;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.overview.HarmList;
import dev.attune.config.instance.InstanceScope;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.services.instances.bake.OpenHarm;
import java.util.List;

/** Lists the applications that are worse since a write. Thread-safe; blocks. */
public final class HarmService {
    private final KeyspaceClient store;

    public HarmService(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns those of which the caller may read all files. An empty application means all. */
    public HarmList list(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        KeyRange range = KeyRange.prefix(HarmReport.key(new InstanceScope(environment, application)));
        return new HarmList(OpenHarm.list(store, range, ReadLevel.LINEARIZABLE).stream()
                .filter(each -> caller.rights().allowsAll(Verb.READ, environment, each.application()))
                .map(HarmReport::toEntry)
                .toList());
    }
}
