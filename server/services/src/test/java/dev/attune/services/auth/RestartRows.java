package dev.attune.services.auth;

import dev.attune.access.Verb;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.RestartScope;
import dev.attune.model.session.ClientFrame;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.delivery.rollouts.RestartService;
import dev.attune.services.files.read.FileService;
import dev.attune.services.instances.CrashService;
import dev.attune.services.instances.Instances;
import dev.attune.services.instances.StartFailureService;
import java.time.Clock;
import java.util.Map;
import java.util.Set;

/** The permissions for restarts and failed starts. */
final class RestartRows {
    private RestartRows() {}

    static void addTo(ServiceMatrix matrix, KeyspaceClient store, FileService files, Audit audit) {
        RestartService restarts = new RestartService(store, files, audit, Clock.systemUTC());
        RestartPlan pending = RestartPlan.DEFAULT.withScope(RestartScope.PENDING);
        matrix.row(
                "RestartService.restart/5",
                Set.of(Verb.READ, Verb.RELEASE),
                by -> restarts.restart(by, "prod", "orders", pending, ""));

        StartFailureService failures = new StartFailureService(
                store, new Instances("n1", Clock.systemUTC(), MemoryBudget.ofHeap()), Clock.systemUTC());
        var report = new ClientFrame.StartFailed(1, InstanceSpec.of("i1", "prod", "orders"), Map.of(), "no Redis");
        matrix.row(
                "StartFailureService.report/2",
                Set.of(Verb.READ),
                ServiceMatrix.run(by -> failures.report(by, report)));
        matrix.row(
                "CrashService.list/3",
                Set.of(Verb.READ),
                by -> new CrashService(store, Clock.systemUTC()).list(by, "prod", "orders"));
        matrix.row("StartFailureService.list/3", Set.of(Verb.READ), by -> failures.list(by, "prod", "orders"));
    }
}
