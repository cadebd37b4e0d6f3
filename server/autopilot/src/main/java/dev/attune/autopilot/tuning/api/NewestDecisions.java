package dev.attune.autopilot.tuning.api;

import dev.attune.access.Principal;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.services.autopilot.Decided;
import dev.attune.services.autopilot.Decisions;
import java.util.ArrayList;
import java.util.List;

/** Lists the recent decisions of an application's policies, for its timeline. */
public final class NewestDecisions implements Decisions {
    /** The maximum number of decisions per policy. */
    private static final int DECISIONS_MAX = 200;

    private final PolicyQueryService views;

    public NewestDecisions(PolicyQueryService views) {
        this.views = views;
    }

    @Override
    public List<Decided> newest(Principal caller, String environment, String application) {
        List<AppPolicies> apps = views.list(caller, environment);
        List<Decided> all = new ArrayList<>();
        TimelineSentences sentences = new TimelineSentences();

        for (AppPolicies app : apps)
            for (LoadedPolicy each : app.tuning()) {
                if (!each.id().application().equals(application)) continue;
                List<PolicyQueryService.Shown> found = views.decisions(each.id(), 0, DECISIONS_MAX, false);
                found.forEach(one -> all.add(decided(each, one.entry(), sentences)));
            }
        return all;
    }

    private static Decided decided(LoadedPolicy policy, DecisionEntry entry, TimelineSentences sentences) {
        DecisionEntry.Said said = entry.said();
        return new Decided(
                policy.id().name(),
                entry.number(),
                entry.atMillis(),
                policy.target(),
                said.key(),
                said.code().isEmpty() ? said.outcome() : said.code(),
                sentences.retain(said.sentence()),
                entry.made().release());
    }
}
