package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.DraftVersion;
import dev.attune.services.delivery.changes.RollbackScope;
import dev.attune.services.delivery.changes.TimeRollbackService;
import java.util.List;
import java.util.Set;

/** The permissions that the methods of {@link ChangeService} require. */
final class ChangeRows {
    private ChangeRows() {}

    static void addTo(ServiceMatrix matrix, TimeRollbackService service) {
        RollbackScope scope = new RollbackScope("prod", "orders", 1, false, RollbackScope.Secrets.KEEP_ROTATED, false);
        var options = new TimeRollbackService.Options("", "", false, null);
        matrix.row("TimeRollbackService.preview/2", Set.of(Verb.READ), by -> service.preview(by, scope));
        matrix.row("TimeRollbackService.release/3", Set.of(Verb.ROLLBACK), by -> service.release(by, scope, options));
        matrix.row("TimeRollbackService.submit/4", Set.of(Verb.EDIT), by -> service.submit(by, scope, "", ""));
    }

    static void addTo(ServiceMatrix matrix, ChangeService changes) {
        matrix.row("ChangeService.voteOnEdits/3", Set.of(Verb.EDIT), by -> changes.voteOnEdits(by, "prod", List.of()));
        matrix.row("ChangeService.create/4", Set.of(Verb.EDIT), by -> changes.create(by, "prod", "", List.of()));
        matrix.row(
                "ChangeService.createWithCoauthors/5",
                Set.of(Verb.EDIT),
                by -> changes.createWithCoauthors(by, "prod", new ChangeRequest("", null), List.of(), List.of()));
        matrix.row(
                "ChangeService.saveIfUnchanged/5",
                Set.of(Verb.EDIT),
                by -> changes.saveIfUnchanged(
                        by, "prod", new DraftVersion("0".repeat(12), null, List.of()), "", List.of()));
        matrix.row("ChangeService.find/3", Set.of(Verb.READ), by -> changes.find(by, "prod", each -> true));
        matrix.row(
                "ChangeService.scan/4",
                Set.of(Verb.READ),
                ServiceMatrix.run(by -> changes.scan(by, "prod", "", each -> true)));
        ChangeService.Criteria all = new ChangeService.Criteria(Set.of(), "", 10);
        matrix.row("ChangeService.list/3", Set.of(Verb.READ), by -> changes.list(by, "prod", all));
        matrix.row("ChangeService.listEnvironments/1", Permission.KNOWN, changes::listEnvironments);
        matrix.row("ChangeService.get/3", Set.of(Verb.READ), by -> changes.get(by, "prod", "c"));
        matrix.row("ChangeService.texts/3", Set.of(Verb.READ), by -> changes.texts(by, "prod", "c"));
        matrix.row("ChangeService.submit/3", Set.of(Verb.EDIT), by -> changes.submit(by, "prod", "c"));
        matrix.row(
                "ChangeService.submitForRelease/3", Set.of(Verb.EDIT), by -> changes.submitForRelease(by, "prod", "c"));
        matrix.row("ChangeService.approve/4", Set.of(Verb.APPROVE), by -> changes.approve(by, "prod", "c", ""));
        matrix.row("ChangeService.reject/4", Set.of(Verb.APPROVE), by -> changes.reject(by, "prod", "c", ""));
        matrix.row("ChangeService.withdraw/4", Set.of(Verb.EDIT), by -> changes.withdraw(by, "prod", "c", ""));
        matrix.row("ChangeService.create/5", Set.of(Verb.EDIT), by -> changes.create(by, "prod", "", List.of(), null));
        matrix.row(
                "ChangeService.findOutdated/3", Set.of(Verb.READ), by -> changes.findOutdated(by, "prod", List.of()));
        matrix.row("ChangeService.reopen/3", Set.of(Verb.EDIT), by -> changes.reopen(by, "prod", "c"));
        matrix.row("ChangeService.schedule/5", Set.of(Verb.RELEASE), by -> changes.schedule(by, "prod", "c", 0, null));
        matrix.row("ChangeService.voteOnDryRun/3", Set.of(Verb.READ), by -> changes.voteOnDryRun(by, "prod", "c"));
        matrix.row("ChangeService.release/3", Set.of(Verb.RELEASE), by -> changes.release(by, "prod", "c"));
        matrix.row(
                "ChangeService.releaseInEmergency/4",
                Set.of(Verb.RELEASE, Verb.EMERGENCY),
                by -> changes.releaseInEmergency(by, "prod", "c", "why"));
        matrix.row(
                "ChangeService.rollOut/4",
                Set.of(Verb.RELEASE),
                by -> changes.rollOut(
                        by,
                        "prod",
                        "c",
                        new StartRolloutRequest(null, null, null, null, null, null, null, null, null, null)));
        matrix.row("ChangeService.rollback/4", Set.of(Verb.ROLLBACK), by -> changes.rollback(by, "prod", "c", ""));
    }
}
