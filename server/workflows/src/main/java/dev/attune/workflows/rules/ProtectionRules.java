package dev.attune.workflows.rules;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.catalog.RuleList;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.model.config.FlagSources;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.ApplicationProtection;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.rules.Rule;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.instances.guards.GuardQuery;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.signals.series.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Says what the protection of an environment gives each application at present. */
record ProtectionRules(TrafficSurvey survey, InstanceDirectory instances, GuardProbe probe) {
    /**
     * Lists the applications that the caller may read, and for an empty name also the environment. Blocks.
     *
     * @param application empty for all that have files or instances
     */
    List<RuleList.Entry> list(StoreView view, FilePermissions caller, String environment, String application) {
        DeliveryDefaults settings = RuleChecker.readSettings(view, environment).delivery();
        if (!settings.protect()) return List.of();
        Optional<Map<String, TrafficSurvey.Application>> found =
                survey.run(new InstanceScope(environment, application));
        var selection = InstanceDirectory.Selection.of(environment, application);
        Map<String, ConnectedReaders> readers = ConnectedReaders.of(instances
                .runQuery(selection, new InstanceQuery.Ids(), view.level())
                .value());
        Set<String> names = new TreeSet<>(new CatalogReader(view.store())
                .listNames(environment, view.level())
                .names());
        List<RuleList.Entry> entries = new ArrayList<>();
        if (application.isEmpty()) {
            found.ifPresent(all -> names.addAll(all.keySet()));
            entries.add(
                    new RuleList.Entry(
                            ProtectedWrites.RULE,
                            "",
                            "",
                            "",
                            true,
                            "all applications, present and future; the SDK, clients of other servers, pins and tuning get no test"));
        } else {
            names.addAll(readers.keySet());
            names.retainAll(Set.of(application));
        }
        SharedFileOwners owners = new SharedFileOwners(view, caller, environment);
        for (String name : names) {
            if (!caller.allows(Verb.READ, environment, name, "")) continue;
            // The clients of OFREP and flagd are listed under the owner of the flags.
            boolean isService = readers.containsKey(name) && !name.equals(FlagSources.SHARED_APPLICATION);
            Optional<String> shared = isService ? Optional.empty() : owners.describe(name);
            if (shared.isPresent()) entries.add(toEntry(name, true, shared.get()));
            else
                entries.add(found.map(all -> new ApplicationProtection(
                                all.getOrDefault(name, TrafficSurvey.Application.ABSENT),
                                readers.getOrDefault(name, ConnectedReaders.NONE)))
                        .map(coverage -> toEntry(
                                name, coverage, !settings.listGuards(name).isEmpty()))
                        .orElseGet(() -> toEntry(
                                name,
                                true,
                                "not known yet, because the leader has only just begun to collect metrics")));
        }
        entries.addAll(listGuards(
                environment,
                settings.guards().stream()
                        .filter(each ->
                                application.isEmpty() || each.application().equals(application))
                        .filter(each -> each.application().equals(DeliveryDefaults.ALL_APPLICATIONS)
                                || caller.allows(Verb.READ, environment, each.application(), ""))
                        .toList()));
        return entries;
    }

    private List<RuleList.Entry> listGuards(String environment, List<ProtectionGuard> guards) {
        if (guards.isEmpty()) return List.of();
        List<Reading> results = probe.read(environment, guards);
        return IntStream.range(0, guards.size())
                .mapToObj(i -> toEntry(guards.get(i), results.get(i)))
                .toList();
    }

    private static RuleList.Entry toEntry(ProtectionGuard guard, Reading result) {
        GuardQuery query = new GuardQuery(guard);
        return new RuleList.Entry(
                Rule.Kind.GUARD.word(),
                guard.application().equals(DeliveryDefaults.ALL_APPLICATIONS) ? "" : guard.application(),
                "",
                guard.describe(),
                !result.isMissing(),
                query.read(result) == GuardQuery.State.QUIET
                        ? "the test and the bake time of every write"
                        : "not checked at present: " + query.describe(result));
    }

    private static RuleList.Entry toEntry(String application, ApplicationProtection gets, boolean hasGuards) {
        return hasGuards && !gets.isWatched() && gets.readers().count() > 0
                ? toEntry(application, true, "only its guards, in the bake time: " + gets.describe())
                : toEntry(application, gets.isWatched(), gets.describe());
    }

    private static RuleList.Entry toEntry(String application, boolean matches, String coverage) {
        return new RuleList.Entry(ProtectedWrites.RULE, application, "", "", matches, coverage);
    }
}
