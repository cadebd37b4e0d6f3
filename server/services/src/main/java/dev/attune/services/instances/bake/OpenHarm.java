package dev.attune.services.instances.bake;

import dev.attune.api.health.Finding;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.util.List;

/** Finds the applications that are worse since a write. Thread-safe; blocks. */
public final class OpenHarm implements ProblemSource {
    private final KeyspaceClient store;

    public OpenHarm(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns the reports in a key range whose applications have not recovered. */
    public static List<HarmReport> list(KeyspaceClient store, KeyRange range, ReadLevel level) {
        return store.range(range, level).stream()
                .map(HarmReport::decode)
                .filter(each -> each.state() != HarmReport.State.RECOVERED)
                .toList();
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        return list(store, HarmReport.ALL, ReadLevel.STALE).stream()
                .map(each -> new OpenProblem(
                        ProblemScope.ofApplication(each.environment(), each.application()),
                        Finding.problem(
                                Finding.HARM,
                                each.environment() + "/" + each.application(),
                                each.describe(),
                                each.advise())))
                .toList();
    }
}
