package dev.attune.services.rollouts;

import dev.attune.config.instance.FleetView;
import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceDirectory.Part;
import dev.attune.services.instances.InstanceDirectory.Selection;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.instances.InstanceQuery.IdLists;
import dev.attune.services.keyspace.ReadLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the connected instances that a rollout's files affect, directly or through imports. */
final class Enrolment {
    private final InstanceDirectory directory;

    Enrolment(InstanceDirectory directory) {
        this.directory = directory;
    }

    /** Polls the affected instances that understand directives. They become the targets. */
    CompletableFuture<FleetView<FleetCensus.Poll>> pollVoters(RolloutRecord record) {
        return queryAffected(record).thenApply(view -> toPoll(view, ids -> toRefs(ids.voting())));
    }

    /** Polls all instances of an environment. */
    CompletableFuture<FleetView<FleetCensus.Poll>> pollConnected(String environment) {
        return directory
                .query(Selection.of(environment, ""), new InstanceQuery.Ids(), ReadLevel.STALE)
                .thenApply(view -> toPoll(view, Enrolment::toAllRefs));
    }

    CompletableFuture<Long> countAffected(RolloutRecord record) {
        return queryAffected(record)
                .thenApply(view -> view.unknown()
                        + view.value().stream()
                                .flatMap(part -> toAllRefs(part.result()))
                                .distinct()
                                .count());
    }

    /** Returns the affected instances that do not vote, and get the release as an ordinary update. */
    CompletableFuture<FleetView<Set<InstanceRef>>> silent(RolloutRecord record) {
        return queryAffected(record)
                .thenApply(view -> view.map(parts -> {
                    Set<InstanceRef> silent = new TreeSet<>();
                    parts.forEach(part -> toRefs(part.result().silent()).forEach(silent::add));
                    parts.forEach(part -> toRefs(part.result().voting()).forEach(silent::remove));
                    return silent;
                }));
    }

    private CompletableFuture<FleetView<List<Part<IdLists>>>> queryAffected(RolloutRecord record) {
        Selection affected = record.plan().onlyRestarts()
                ? Selection.of(
                        record.environment(),
                        record.plan().files().get(0).file().application())
                : Selection.of(record.environment(), "")
                        .onlyAffectedBy(record.plan().files().stream()
                                .map(FileMove::file)
                                .toList());
        return directory.query(affected, new InstanceQuery.Ids(), ReadLevel.LINEARIZABLE);
    }

    private static FleetView<FleetCensus.Poll> toPoll(
            FleetView<List<Part<IdLists>>> view, Function<IdLists, Stream<InstanceRef>> select) {
        return view.map(parts -> new FleetCensus.Poll(
                parts.stream()
                        .collect(Collectors.groupingBy(
                                Part::node,
                                Collectors.flatMapping(part -> select.apply(part.result()), Collectors.toList()))),
                view.pending()));
    }

    private static Stream<InstanceRef> toAllRefs(IdLists ids) {
        return Stream.concat(toRefs(ids.voting()), toRefs(ids.silent()));
    }

    private static Stream<InstanceRef> toRefs(Map<String, List<String>> byApplication) {
        return byApplication.entrySet().stream()
                .flatMap(each -> each.getValue().stream().map(id -> new InstanceRef(each.getKey(), id)));
    }
}
