package dev.attune.services.instances;

import dev.attune.api.instances.CanaryPreview;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Audience;
import dev.attune.model.config.InstanceSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds the instances that a canary rule would select after it is saved. */
final class CanaryMatcher {
    private static final int LISTED_MAX = 100;

    private enum Match {
        SELECTED,
        EARLIER_RULE,
        OUTSIDE_PERCENTAGE,
        NO_MATCH
    }

    private record Matched(InstanceRecord instance, Match match) {}

    private final List<GrayRule> earlier;
    private final GrayRule rule;
    private final Audience conditions;

    CanaryMatcher(Pointer file, GrayDraft draft) {
        List<GrayRule> rules = draft.laidInto(file.gray(), file.stable());
        Audience audience = draft.audience();
        this.earlier = rules.stream()
                .takeWhile(each -> !each.name().equals(draft.name()))
                .toList();
        this.rule = rules.get(earlier.size());
        this.conditions =
                new Audience(audience.applications(), audience.addresses(), audience.labels(), Audience.EVERYONE);
    }

    CanaryPreview preview(FleetView<List<InstanceRecord>> fleet) {
        List<Matched> all = fleet.value().stream()
                .map(each -> new Matched(each, match(each.spec().toSpec())))
                .sorted(Comparator.comparing(Matched::match)
                        .thenComparing(each -> each.instance.spec().id()))
                .toList();
        return new CanaryPreview(
                all.size(),
                (int) all.stream().filter(each -> each.match == Match.SELECTED).count(),
                all.stream()
                        .limit(LISTED_MAX)
                        .map(each -> new CanaryPreview.Entry(
                                InstanceJson.toInfo(each.instance),
                                each.match.name().toLowerCase(Locale.ROOT)))
                        .toList(),
                InstanceJson.toUnreachable(fleet));
    }

    private Match match(InstanceSpec instance) {
        if (!conditions.matches(instance, rule.salt())) return Match.NO_MATCH;
        if (earlier.stream().anyMatch(each -> each.audience().matches(instance, each.salt())))
            return Match.EARLIER_RULE;
        return rule.audience().matches(instance, rule.salt()) ? Match.SELECTED : Match.OUTSIDE_PERCENTAGE;
    }
}
