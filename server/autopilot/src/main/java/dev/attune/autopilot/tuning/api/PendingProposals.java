package dev.attune.autopilot.tuning.api;

import dev.attune.access.Principal;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.services.node.autopilot.Proposals;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Lists the policies that have a proposal awaiting approval. */
public final class PendingProposals implements Proposals {
    private final PolicyQueryService views;
    private final Clock clock;

    public PendingProposals(PolicyQueryService views, Clock clock) {
        this.views = views;
        this.clock = clock;
    }

    @Override
    public List<PolicyInfo> waiting(Principal caller, String environment) {
        List<AppPolicies> apps = views.list(caller, environment);
        List<PolicyInfo> waiting = new ArrayList<>();
        for (AppPolicies app : apps)
            for (LoadedPolicy each : app.tuning())
                if (asks(app, each)) waiting.add(TuneJson.policy(app, each, clock.millis()));
        return waiting;
    }

    private static boolean asks(AppPolicies app, LoadedPolicy policy) {
        return app.snapshot()
                .state(policy.id())
                .filter(state -> state.asked() != null)
                .isPresent();
    }
}
