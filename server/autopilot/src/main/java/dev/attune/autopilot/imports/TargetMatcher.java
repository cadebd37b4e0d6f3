package dev.attune.autopilot.imports;

import dev.attune.autopilot.signals.InstanceNames;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.release.ReadingApplication;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns the processes that Prometheus scrapes to connected instances.
 *
 * <p>A match needs two of three facts: the instance claims the process's name or address, it connects from that address, and a label names its
 * application. A claim alone would let any reader present another service's failures as its own. Of several matches, only one that is the best
 * for both sides counts.
 */
final class TargetMatcher {
    private static final int LABEL = 16;
    private static final int NAME = 4;
    private static final int ADDRESS = 4;
    private static final int CONNECTION = 2;
    private static final int ENVIRONMENT = 1;

    private final Map<String, List<InstanceNames>> byName = new HashMap<>();
    private final Set<String> applications = new HashSet<>();

    /** @param matched by the id of the instance */
    record Result(Map<String, ScrapedProcess> matched, List<ScrapedProcess> unmatched, List<ScrapedProcess> ambiguous) {
        static final Result NONE = new Result(Map.of(), List.of(), List.of());
    }

    private record Pair(InstanceNames instance, ScrapedProcess process, int score) {
        boolean hasLabel() {
            return score >= LABEL;
        }
    }

    /** @param instances those of all applications that use the same Prometheus */
    TargetMatcher(List<InstanceNames> instances) {
        for (InstanceNames each : instances) {
            applications.add(nameApplication(each.scope()));
            Stream.of(each.names(), each.addresses(), each.connections())
                    .flatMap(Set::stream)
                    .distinct()
                    .forEach(name -> byName.computeIfAbsent(name, absent -> new ArrayList<>())
                            .add(each));
        }
    }

    private static String nameApplication(SignalScope scope) {
        return scope.application().toLowerCase(Locale.ROOT);
    }

    /** @param processes each with the applications that its labels may name */
    Result match(SignalScope scope, Map<ScrapedProcess, Set<String>> processes) {
        Result result = new Result(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        Map<String, List<Pair>> byInstance = new TreeMap<>();
        List<Pair> contested = new ArrayList<>();
        Map<InstanceNames, List<Pair>> labeled = processes.entrySet().stream()
                .flatMap(each -> listPairs(each.getKey(), each.getValue()).stream())
                .filter(Pair::hasLabel)
                .collect(Collectors.groupingBy(Pair::instance));
        processes.forEach((process, named) -> {
            List<Pair> pairs = listPairs(process, named);
            List<Pair> best = selectBest(pairs.stream()
                    .filter(each -> !isElsewhere(each, labeled.getOrDefault(each.instance, List.of())))
                    .toList());
            if (pairs.isEmpty()
                    && (named.contains(nameApplication(scope)) || Collections.disjoint(named, applications)))
                result.unmatched.add(process);
            List<Pair> own = best.stream()
                    .filter(each -> each.instance.scope().equals(scope))
                    .toList();
            if (own.isEmpty()) return;
            if (best.size() > 1) contested.add(own.get(0));
            for (Pair each : own)
                byInstance
                        .computeIfAbsent(each.instance.id(), absent -> new ArrayList<>())
                        .add(each);
        });
        contested.forEach(each -> result.ambiguous.add(each.process));
        Set<ScrapedProcess> shared = Set.copyOf(result.ambiguous);
        byInstance.forEach((id, pairs) -> {
            List<ScrapedProcess> best = selectBest(pairs).stream()
                    .map(Pair::process)
                    .sorted(Comparator.comparing(ScrapedProcess::toString))
                    .toList();
            if (best.stream().map(ScrapedProcess::listOrigin).distinct().count() > 1) result.ambiguous.addAll(best);
            else if (!shared.contains(best.get(0))) result.matched.put(id, best.get(0));
        });
        return result;
    }

    /** An instance whose labeled process is on another port does not compete for its neighbor's. */
    private static boolean isElsewhere(Pair pair, List<Pair> labeled) {
        return !pair.hasLabel()
                && !labeled.isEmpty()
                && labeled.stream().allMatch(each -> each.process.hasOtherPortThan(pair.process));
    }

    private List<Pair> listPairs(ScrapedProcess process, Set<String> named) {
        Set<String> names = process.listNames();
        String host = process.readHost();
        // Without a label of its own, an application gets only what can be no other's.
        boolean isFree = Collections.disjoint(named, applications);
        List<Pair> pairs = new ArrayList<>();
        for (InstanceNames each : Stream.concat(names.stream(), Stream.of(host))
                .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
                .collect(Collectors.toSet())) {
            int claim = (Collections.disjoint(each.names(), names) ? 0 : NAME)
                    + (each.addresses().contains(host) ? ADDRESS : 0);
            int connection = each.connections().contains(host) ? CONNECTION : 0;
            int environment = process.isIn(each.scope().environment()) ? ENVIRONMENT : 0;
            if (named.contains(nameApplication(each.scope())) && claim + connection > 0)
                pairs.add(new Pair(each, process, LABEL + claim + connection + environment));
            // The name of a Nacos client is a guess, so another one in the labels proves nothing.
            else if (isFree
                    && claim > 0
                    && connection > 0
                    && (!process.isNamedOutsidePod() || ReadingApplication.isInferred(each.id())))
                pairs.add(new Pair(each, process, CONNECTION));
        }
        return pairs;
    }

    private static List<Pair> selectBest(List<Pair> pairs) {
        int best = pairs.stream().mapToInt(Pair::score).max().orElse(0);
        return pairs.stream().filter(each -> each.score == best).toList();
    }
}
