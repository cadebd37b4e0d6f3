package dev.attune.autopilot.prometheus;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.instances.guards.GuardQuery;
import dev.attune.signals.series.Reading;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Evaluates the guards of the protection in the way in which the leader polls them. */
public record PolledGuardProbe(ExternalQueryPoller poller, InstanceDirectory directory) implements GuardProbe {
    private static final int APPLICATIONS_MAX = 10;

    @Override
    public List<Reading> read(String environment, List<ProtectionGuard> guards) {
        SortedMap<String, Set<String>> connected = listInstances(environment);
        List<List<CompletableFuture<Reading>>> started = guards.stream()
                .map(guard -> listApplications(guard, connected.keySet()).stream()
                        .map(each -> poller.fetch(
                                new SignalScope(environment, each),
                                new GuardQuery(guard).toQuery(List.of(), 0),
                                connected.getOrDefault(each, Set.of())))
                        .toList())
                .toList();
        return started.stream()
                .map(all -> all.stream()
                        .map(Futures::await)
                        .min(Comparator.comparing(Reading::isMissing))
                        .orElseThrow())
                .toList();
    }

    /** A query without placeholders has a result for any name. */
    private static List<String> listApplications(ProtectionGuard guard, Set<String> connected) {
        if (!guard.application().equals(DeliveryDefaults.ALL_APPLICATIONS)) return List.of(guard.application());
        return connected.isEmpty()
                ? List.of("any")
                : connected.stream().limit(APPLICATIONS_MAX).toList();
    }

    private SortedMap<String, Set<String>> listInstances(String environment) {
        SortedMap<String, Set<String>> ids = new TreeMap<>();
        var selection = InstanceDirectory.Selection.of(environment, "");
        for (var part : directory
                .runQuery(selection, new InstanceQuery.Ids(), ReadLevel.STALE)
                .value())
            for (Map<String, List<String>> each :
                    List.of(part.result().voting(), part.result().silent()))
                each.forEach((application, some) ->
                        ids.computeIfAbsent(application, _ -> new TreeSet<>()).addAll(some));
        return ids;
    }
}
