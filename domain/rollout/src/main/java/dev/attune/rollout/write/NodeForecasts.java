package dev.attune.rollout.write;

import dev.attune.model.config.ChangeForecast;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The forecasts of one node's instances in a dry run. Most are equal, and are stored once. Not thread-safe.
 *
 * @param <V> a subscription
 */
final class NodeForecasts<V> {
    // The tally must fit into one message between nodes.
    private static final int ENTRIES_MAX = 2_000;

    private final Map<ForecastGroup, List<V>> voters = new LinkedHashMap<>();
    private int entries;

    void add(V voter, String application, ChangeForecast forecast) {
        ForecastGroup single = new ForecastGroup(application, forecast, 1);
        if (!voters.containsKey(single)) {
            int size = forecast.entries().size();
            if (entries + size <= ENTRIES_MAX) entries += size;
            else single = new ForecastGroup(application, new ChangeForecast(List.of(), size + forecast.omitted()), 1);
        }
        voters.computeIfAbsent(single, none -> new ArrayList<>()).add(voter);
    }

    /** Returns the forecasts of the voters that still count. */
    List<ForecastGroup> listGroups(Predicate<V> counts) {
        List<ForecastGroup> groups = new ArrayList<>();
        voters.forEach((single, all) -> {
            int instances = (int) all.stream().filter(counts).count();
            if (instances > 0) groups.add(new ForecastGroup(single.application(), single.forecast(), instances));
        });
        return groups;
    }
}
