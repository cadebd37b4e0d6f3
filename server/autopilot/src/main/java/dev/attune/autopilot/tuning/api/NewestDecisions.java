package dev.attune.autopilot.tuning.api;

import static dev.attune.api.ApiValues.time;

import dev.attune.access.Principal;
import dev.attune.api.tuning.KeyTimeline;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.model.config.Coordinate;
import dev.attune.services.node.autopilot.Decided;
import dev.attune.services.node.autopilot.Decisions;
import java.util.ArrayList;
import java.util.List;

/** Lists the recent decisions of an application's policies, for the timelines. */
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

    @Override
    public List<KeyTimeline.Entry> listOfKey(Principal caller, Coordinate file, String key, int limit) {
        List<KeyTimeline.Entry> entries = new ArrayList<>();
        TimelineSentences sentences = new TimelineSentences();
        for (AppPolicies app : views.list(caller, file.environment()))
            for (LoadedPolicy each : app.tuning()) {
                if (!each.target().equals(file) || !each.spec().keys().contains(key)) continue;
                PolicyQueryService.fold(views.decisions(each.id(), 0, limit, false))
                        .forEach(one -> add(entries, each, one.newest(), sentences));
            }
        return entries;
    }

    private static void add(
            List<KeyTimeline.Entry> entries,
            LoadedPolicy policy,
            PolicyQueryService.Shown shown,
            TimelineSentences sentences) {
        if (shown.entry().made().release() == 0) {
            Decided made = decided(policy, shown.entry(), sentences);
            entries.add(new KeyTimeline.Entry(
                    time(made.atMillis()), made.outcome(), policy.id().principal(), made.sentence(), made.number()));
        }
        for (OutcomeEntry each : shown.outcomes())
            if (each.release() == 0)
                entries.add(new KeyTimeline.Entry(
                        time(each.atMillis()),
                        each.what().name(),
                        each.by(),
                        sentences.retain(each.sentence()),
                        shown.entry().number()));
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
