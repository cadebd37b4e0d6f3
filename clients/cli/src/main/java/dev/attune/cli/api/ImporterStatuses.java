package dev.attune.cli.api;

import dev.attune.api.ApiValues;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.instances.ImpactResponse;
import dev.attune.api.instances.InstanceInfo;
import dev.attune.api.instances.InstanceSearchResponse;
import dev.attune.api.instances.InstanceStatus;
import dev.attune.api.instances.OutcomeResponse;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the statuses that a release's keys have in the applications that import its file. They report them under their own files. */
final class ImporterStatuses {
    private static final int APPLICATIONS_MAX = 20;
    private static final int INSTANCES_MAX = 100;

    private ImporterStatuses() {}

    /** Returns the lines of each importing application. */
    static List<String> describe(ApiClient client, Coordinate file, long release) {
        Map<String, Set<String>> importers =
                client.get(ApiPath.file(file).resolve("blast"), ImpactResponse.class).body().instances().stream()
                        .filter(each -> !each.application().equals(file.application()))
                        .collect(Collectors.groupingBy(
                                InstanceInfo::application,
                                TreeMap::new,
                                Collectors.mapping(InstanceInfo::id, Collectors.toSet())));
        if (importers.isEmpty()) return List.of();
        ApiPath diff = ApiPath.file(file).resolve("diff").query("to", release).query("context", 0);
        Set<String> keys = client.get(diff, DiffResponse.class).body().keys().stream()
                .map(DiffResponse.Key::key)
                .collect(Collectors.toSet());
        List<String> lines = new ArrayList<>();
        for (String application :
                importers.keySet().stream().limit(APPLICATIONS_MAX).toList()) {
            ApiPath search = ApiPath.environment(file.environment())
                    .resolve("instances")
                    .query("app", application)
                    .query("limit", INSTANCES_MAX);
            List<InstanceStatus> instances =
                    client.get(search, InstanceSearchResponse.class).body().instances().stream()
                            .filter(each -> importers
                                    .getOrDefault(application, Set.of())
                                    .contains(each.info().id()))
                            .toList();
            KeyStatusReport.describeEffects(count(instances, keys, release))
                    .forEach(line -> lines.add(application + ": " + line));
        }
        if (importers.size() > APPLICATIONS_MAX)
            lines.add("and " + (importers.size() - APPLICATIONS_MAX) + " more applications; see attune instances");
        return lines;
    }

    private static OutcomeResponse count(List<InstanceStatus> instances, Set<String> keys, long release) {
        Map<InstanceStatus.Key, Integer> counts = new LinkedHashMap<>();
        for (InstanceStatus instance : instances)
            instance.files().stream()
                    .flatMap(each -> ApiValues.orEmpty(each.keys()).stream())
                    .filter(each -> keys.contains(each.key()))
                    .distinct()
                    .forEach(each -> counts.merge(each, 1, Integer::sum));
        List<OutcomeResponse.Key> statuses = new ArrayList<>();
        counts.forEach(
                (key, count) -> statuses.add(new OutcomeResponse.Key(key.key(), key.effect(), count, key.detail())));
        return new OutcomeResponse(release, instances.size(), 0, 0, List.of(), 0, statuses, null, null);
    }
}
