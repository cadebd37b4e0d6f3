package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceDirectory.Selection;
import dev.attune.services.instances.InstanceQuery;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the instances whose canary rule overrides a value of a staged rollout. A stage with them would test nothing. Thread-safe; blocks. */
final class OverriddenInstances {

    private final Transactions transactions;
    private final InstanceDirectory directory;
    private final FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();

    OverriddenInstances(KeyspaceClient store, InstanceDirectory directory) {

        this.transactions = new Transactions(store);
        this.directory = directory;
    }

    /** Returns none if there is no other instance, because the stages would then wait for ever. */
    Set<InstanceRef> find(RolloutRecord rollout) {
        if (!(rollout.plan().strategy() instanceof Strategy.Progressive)
                || !rollout.kind().changesFiles()) return Set.of();
        List<Coordinate> files =
                rollout.plan().files().stream().map(FileMove::file).toList();
        Set<InstanceRef> overridden = new HashSet<>();
        for (Coordinate file : files)
            transactions
                    .read(ReadLevel.STALE, view -> selectOverridden(FileSnapshot.read(view, cache, file)))
                    .ifPresent(selected -> listReaders(List.of(file))
                            .filter(each -> selected.test(each.spec().toSpec()))
                            .forEach(each -> overridden.add(toRef(each))));
        if (overridden.isEmpty()) return Set.of();
        List<InstanceRecord> readers = listReaders(files).toList();
        boolean anyVotes = readers.stream().anyMatch(InstanceRecord::votes);
        return readers.stream().anyMatch(each -> each.votes() == anyVotes && !overridden.contains(toRef(each)))
                ? overridden
                : Set.of();
    }

    private static Optional<Predicate<InstanceSpec>> selectOverridden(FileSnapshot snapshot) {
        Pointer pointer = snapshot.pointer().orElse(null);
        if (pointer == null || pointer.gray().isEmpty()) return Optional.empty();
        List<Long> releases = snapshot.readLayers(pointer).listRulesOverRollout().stream()
                .map(GrayRule::release)
                .toList();
        if (releases.isEmpty()) return Optional.empty();
        return Optional.of(instance ->
                releases.contains(pointer.findCanaryRelease(instance).orElse(0)));
    }

    private Stream<InstanceRecord> listReaders(List<Coordinate> files) {
        Selection readers = Selection.of(files.get(0).environment(), "").onlyAffectedBy(files);
        return directory.runQuery(readers, new InstanceQuery.Statuses(), ReadLevel.STALE).value().stream()
                .flatMap(part -> Stream.of(part.result()));
    }

    private static InstanceRef toRef(InstanceRecord instance) {
        return new InstanceRef(instance.spec().findReader(), instance.spec().id());
    }
}
