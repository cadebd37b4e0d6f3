package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceScope;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.coordinate.InstanceChange;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceDirectory.Part;
import dev.attune.services.instances.InstanceDirectory.Selection;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.instances.InstanceQuery.IdLists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the connected instances that a rollout's files affect, directly or through imports. Its methods block. */
public final class Enrolment {
    private final InstanceDirectory directory;
    private final OverriddenInstances overridden;
    private final MeasuredInstances measured;

    public Enrolment(KeyspaceClient store, InstanceDirectory directory, MeasuredInstances measured) {
        this.directory = directory;
        this.measured = measured;
        this.overridden = new OverriddenInstances(store, directory);
    }

    /** Returns a transition in which the new targets that would not get the rollout's values belong to no stage. */
    public Transition deferOverridden(Rollout rollout, Transition transition) {
        if (!(transition instanceof Transition.Mark mark)
                || rollout.record().phase() == Phase.DO_COMMIT
                || mark.changes().stream().noneMatch(each -> enrols(rollout, each))) return transition;
        Set<InstanceRef> last = overridden.find(rollout.record());
        return new Transition.Mark(mark.changes().stream()
                .map(each -> enrols(rollout, each) && last.contains(each.instance()) ? each.placeLast() : each)
                .toList());
    }

    private static boolean enrols(Rollout rollout, InstanceChange change) {
        Target known = rollout.targets().get(change.instance());
        return change.next().state() == InstanceState.OFFERED
                && (known == null || known.progress().dropped());
    }

    /** Returns the instances that do not vote, and can be canaries. */
    public Set<InstanceRef> listSilentCandidates(RolloutRecord record) {
        Set<InstanceRef> candidates = new TreeSet<>(silent(record).value());
        if (!candidates.isEmpty()) candidates.removeAll(overridden.find(record));
        return candidates;
    }

    /** Fails with {@code FAILED_PRECONDITION} if instances read these files, and none of them can be restarted. */
    public void requireRestartable(List<Coordinate> files) {
        Selection readers = Selection.of(files.get(0).environment(), "").onlyAffectedBy(files);
        var found = directory.runQuery(readers, new InstanceQuery.Statuses(), ReadLevel.STALE);
        List<InstanceSpec> instances = found.value().stream()
                .flatMap(part -> Stream.of(part.result()))
                .map(each -> each.spec().toSpec())
                .toList();
        // Instances in a crash loop may all be between two starts.
        if (instances.isEmpty()
                || !found.pending().isEmpty()
                || instances.stream().anyMatch(InstanceSpec::canRestart)) return;
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "Nothing was published: no instance of " + instances.get(0).application()
                        + " has opted in to restarts, so --restart would test nothing (expected: attune.restart.enabled=true in the application, or no --restart)");
    }

    /** Returns those of some instances that have work. */
    Set<InstanceRef> selectBusy(String environment, List<InstanceRef> instances) {
        Map<String, Set<String>> ids = new HashMap<>();
        return instances.stream()
                .filter(each -> ids.computeIfAbsent(
                                each.application(), name -> measured.listBusy(new InstanceScope(environment, name)))
                        .contains(each.id()))
                .collect(Collectors.toSet());
    }

    /** Polls the affected instances that become the targets: those that vote, and under guards the listening ones that are needed. */
    FleetView<FleetCensus.Poll> pollTargets(RolloutRecord record) {
        FleetView<List<Part<IdLists>>> view = queryAffected(record);
        Set<InstanceRef> listeners = isGuarded(record) ? selectListeners(record.environment(), view.value()) : Set.of();
        // In this order, an instance that stops between the two queries is in both results instead of none.
        Set<InstanceRef> departed =
                record.plan().restarts().isRequested() ? directory.listDeparted(record.environment()) : Set.of();
        return toPoll(view, ids -> listTargets(ids, listeners::contains))
                .map(poll -> new FleetCensus.Poll(poll.responses(), poll.pending(), departed, listeners));
    }

    private Set<InstanceRef> selectListeners(String environment, List<Part<IdLists>> parts) {
        if (parts.stream().allMatch(each -> each.result().listening().isEmpty())) return Set.of();
        Set<InstanceRef> selected = new ConcurrentSkipListSet<>();
        List<CompletableFuture<Void>> selections = new ArrayList<>();
        ConnectedReaders.of(parts).forEach((application, readers) -> {
            if (readers.needsListeners())
                selections.add(measured.listMatched(new InstanceScope(environment, application))
                        .thenAccept(matched -> readers.selectListeners(matched)
                                .forEach(id -> selected.add(new InstanceRef(application, id)))));
        });
        selections.forEach(Futures::await);
        return new TreeSet<>(selected);
    }

    private static boolean isGuarded(RolloutRecord record) {
        return record.kind().changesFiles()
                && record.plan().strategy() instanceof Strategy.Progressive plan
                && plan.stages().stream().anyMatch(Stage::judged);
    }

    private static Stream<InstanceRef> listTargets(IdLists ids, Predicate<InstanceRef> listeners) {
        return Stream.concat(toRefs(ids.voting()), toRefs(ids.listening()).filter(listeners));
    }

    /** Polls the instances of an environment that can be targets. A client whose long polls have ended stays listed, but is gone. */
    FleetView<FleetCensus.Poll> pollConnected(String environment) {
        var view = directory.runQuery(Selection.of(environment, ""), new InstanceQuery.Ids(), ReadLevel.STALE);
        return toPoll(view, ids -> listTargets(ids, any -> true));
    }

    /** Polls the instances that have responded to a roll call of a rollout. */
    FleetCensus.Poll pollResponsive(Rollout rollout, long call) {
        List<String> applications = rollout.targets().keySet().stream()
                .map(InstanceRef::application)
                .distinct()
                .toList();
        Selection scope =
                Selection.of(rollout.record().environment(), applications.size() == 1 ? applications.get(0) : "");
        Set<InstanceRef> nonVoters = rollout.targets().entrySet().stream()
                .filter(each -> each.getValue().progress().isNonVoter())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        var view = directory.runQuery(scope, new InstanceQuery.Ids(call), ReadLevel.STALE);
        return toPoll(view, ids -> listTargets(ids, nonVoters::contains)).value();
    }

    public long countAffected(RolloutRecord record) {
        FleetView<List<Part<IdLists>>> view = queryAffected(record);
        return view.unknown()
                + view.value().stream()
                        .flatMap(part -> toAllRefs(part.result()))
                        .distinct()
                        .count();
    }

    /** Returns the affected instances that do not vote, and get the release as an ordinary update. */
    public FleetView<Set<InstanceRef>> silent(RolloutRecord record) {
        return queryAffected(record).map(parts -> {
            Set<InstanceRef> silent = new TreeSet<>();
            parts.forEach(part -> toRefs(part.result().silent()).forEach(silent::add));
            parts.forEach(part -> toRefs(part.result().voting()).forEach(silent::remove));
            return silent;
        });
    }

    private FleetView<List<Part<IdLists>>> queryAffected(RolloutRecord record) {
        Selection affected = record.kind() == RolloutKind.RESTART
                ? Selection.of(
                        record.environment(),
                        record.plan().files().get(0).file().application())
                : Selection.of(record.environment(), "")
                        .onlyAffectedBy(record.plan().files().stream()
                                .map(FileMove::file)
                                .toList())
                        .byRollout(record.number());
        return directory.runQuery(affected, new InstanceQuery.Ids(), ReadLevel.LINEARIZABLE);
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
