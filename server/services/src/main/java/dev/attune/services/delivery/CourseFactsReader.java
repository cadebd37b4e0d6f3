package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.RolloutLock;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.rollouts.WriteRollouts;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.write.course.Course;
import dev.attune.services.write.course.CourseFacts;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.plan.PlannedWrites;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Fetches the facts of one write in one attempt, each at its first use. Not thread-safe; blocks. */
final class CourseFactsReader implements CourseFacts {
    private final StoreView view;
    private final DeliveryOrder order;
    private final WriteTurn turn;
    private final WriteRollouts rollouts;
    private final WriteVotes votes;
    private final CanarySurvey canaries;
    private final InstanceScope scope;
    // These are null until they are needed.
    private @Nullable Boolean mayHaveVoters;
    private @Nullable PlannedWrites writes;
    private @Nullable ProposedWrite proposal;

    CourseFactsReader(
            StoreView view,
            DeliveryOrder order,
            WriteTurn turn,
            WriteRollouts rollouts,
            WriteVotes votes,
            CanarySurvey canaries) {
        this.view = view;
        this.order = order;
        this.turn = turn;
        this.rollouts = rollouts;
        this.votes = votes;
        this.canaries = canaries;
        this.scope = AffectedApplications.findScope(order.plan().files());
    }

    @Override
    public Optional<String> findOvertaker() {
        return turn.findOvertaker();
    }

    @Override
    public boolean isBlockedOrQueued() {
        return turn.isBlockedOrQueued();
    }

    @Override
    public boolean isBehind(Course.Overlap overlap) {
        return findBlocker(overlap).isPresent();
    }

    Optional<WriteTurn.Blocker> findBlocker(Course.Overlap overlap) {
        return switch (overlap) {
            case KEYS -> findOpenWrite();
            case FILES -> turn.findSharingFiles();
            case ROLLOUT -> findRollout().map(each -> new WriteTurn.Blocker.Tests(Optional.of(each), List.of()));
            case APPLICATIONS -> turn.findSharingApplications();
        };
    }

    private Optional<WriteTurn.Blocker> findOpenWrite() {
        if (order.plan().listLocks().isEmpty()) return Optional.empty();
        return OpenWrites.findHolder(order.plan())
                .or(() -> rollouts.selectWrites(view, order.plan()).stream()
                        .findFirst()
                        .map(number -> RolloutKeys.record(scope.environment(), number)))
                .map(WriteTurn.Blocker.OpenWrite::new);
    }

    @Override
    public Optional<RolloutRecord> findTuningStep(List<RolloutLock> locks) {
        return rollouts.findTuningStep(view, scope.environment(), locks);
    }

    @Override
    public Optional<RolloutRecord> findLongTest(List<RolloutLock> locks) {
        return rollouts.findLongTest(view, scope.environment(), locks);
    }

    @Override
    public Optional<RolloutRecord> findRollout() {
        Optional<RolloutRecord> other = findTuningStep(order.listOtherLocks());
        return WriteRollouts.readHolders(view, scope.environment(), order.listOtherLocks())
                .filter(each -> other.isEmpty() || each.number() != other.get().number())
                .findFirst();
    }

    @Override
    public boolean mayHaveVoters() {
        if (mayHaveVoters == null) mayHaveVoters = votes.mayHaveVoters(view, scope);
        return mayHaveVoters;
    }

    /** Returns the writes that make the releases current at once. */
    PlannedWrites writes() {
        if (writes == null)
            writes = rollouts.endReplaced(view, order, order.plan().toWrites());
        return writes;
    }

    @Override
    public boolean movesFiles() {
        return rollouts.describe(view, order, writes()).isPresent();
    }

    private ProposedWrite proposal() {
        if (proposal == null) proposal = ProposedWrite.of(writes().operations(), view.revision());
        return proposal;
    }

    WriteVotes.Ballot toBallot() {
        return new WriteVotes.Ballot(
                view, order, scope, rollouts.describe(view, order, writes()).orElseThrow(), proposal());
    }

    @Override
    public boolean isTooLarge() {
        return CanarySurvey.findExcess(proposal()).isPresent();
    }

    @Override
    public Optional<String> findTrafficGap() {
        Optional<String> excess = order.isQueuedRollout() ? Optional.empty() : CanarySurvey.findExcess(proposal());
        if (excess.isEmpty() && !order.isRepair()) canaries.requireMetrics();
        return excess.or(canaries::findTrafficGap);
    }

    @Override
    public Forecast forecast() {
        WriteTimeouts timeouts = order.isRepair() ? WriteTimeouts.SHORT_DRY_RUN : WriteTimeouts.DRY_RUN;
        WriteVotes.DryRunResult result = votes.runDry(scope, proposal(), view.revision(), timeouts);
        boolean restarts = order.restarts().isRequested()
                || order.plan().files().getFirst().environment().restart();
        return order.isRepair()
                ? canaries.forecastShortTest(result, restarts)
                : canaries.forecastTest(result, proposal(), order.plan().editsRule(), restarts);
    }
}
