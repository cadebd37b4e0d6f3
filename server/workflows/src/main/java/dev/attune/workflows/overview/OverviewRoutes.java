package dev.attune.workflows.overview;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.overview.OverviewResponse;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.memory.Reservation;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.delivery.changes.ChangeJson;
import dev.attune.services.delivery.rollouts.RolloutJson;
import dev.attune.services.write.settings.SettingsJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The HTTP route for the overview. */
public final class OverviewRoutes implements Routes {

    private final OverviewService service;

    public OverviewRoutes(OverviewService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/attention", Permission.READ, "attention", this::getOverview)
                .needs(Verb.READ)
                .returns(200, OverviewResponse.class)
                .summary(
                        "What waits for somebody or is in progress in all environments that the caller may see: rollouts,"
                                + " changes, proposals of policies, releases that instances rejected; and the cluster's state in"
                                + " a word: healthy, alarms or no-leader."));
    }

    private Reply getOverview(Request request) {
        return Reply.json(200, toResponse(service.of(request.principal()), request.responseMemory()));
    }

    private static OverviewResponse toResponse(OverviewService.Overview overview, Reservation held) {
        List<OverviewResponse.Environment> environments = new ArrayList<>();
        List<RolloutRecord> rollouts = new ArrayList<>();
        List<OverviewResponse.OpenChange> changes = new ArrayList<>();
        List<PolicyInfo> policies = new ArrayList<>();
        List<OverviewResponse.RejectedRelease> rejections = new ArrayList<>();
        for (EnvironmentOverview each : overview.environments()) {
            environments.add(new OverviewResponse.Environment(
                    each.name(),
                    each.rules().approvals(),
                    each.applications(),
                    SettingsJson.toResponse(each.rules()).applicationApprovals()));
            rollouts.addAll(each.rollouts());
            each.changes()
                    .forEach(one -> changes.add(new OverviewResponse.OpenChange(
                            ChangeJson.of(one, each.outdated().contains(one.id())), each.name())));
            policies.addAll(each.policies());
            for (Rejection one : each.rejections())
                rejections.add(new OverviewResponse.RejectedRelease(
                        each.name(), one.application(), one.file(), one.release(), one.instances(), one.reason()));
        }

        String health = overview.cluster().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new OverviewResponse(
                health,
                environments,
                RolloutJson.toInfos(rollouts.stream(), held),
                changes,
                policies,
                rejections,
                RolloutJson.toInfos(overview.latest().stream(), held),
                overview.environments().stream()
                        .flatMap(each -> each.crashes().stream())
                        .toList(),
                overview.environments().stream()
                        .flatMap(each -> each.unsetSecrets().stream())
                        .toList(),
                overview.gaps());
    }
}
