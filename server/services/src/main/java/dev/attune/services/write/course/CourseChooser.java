package dev.attune.services.write.course;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.write.course.Course.Overlap;
import java.util.List;
import java.util.Optional;

/** Chooses the {@link Course} of every write and rollout from its facts, of which it reads the cheapest first; pure. */
public record CourseChooser(DeliveryOrder order, CourseFacts facts) {
    public Course choose() {
        return findDelay().orElseGet(this::chooseChecks);
    }

    /** Returns what must happen before the write has its keys for itself. */
    private Optional<Course> findDelay() {
        if (order.isQueuedRollout()) return Optional.empty();
        if (joinsQueue()) {
            Optional<String> overtaker = facts.findOvertaker();
            if (overtaker.isPresent())
                return Optional.of(new Course.Refuse("Nothing was published: while this write waited, a later write by "
                        + overtaker.get() + " set the same key. Repeat it if you still want it."));
            // Only an edit that was current when it arrived is merged at its turn. Any other conflicts now.
            if (order.isOutdated()) return Optional.empty();
            if (facts.isBehind(Overlap.FILES)) return Optional.of(new Course.Wait(Overlap.FILES));
        }
        if (order.checks().hasTest() || order.isRepair()) {
            Optional<RolloutRecord> weaker = findWeaker(order.plan().listLocks());
            if (weaker.isPresent()) return weaker.map(Course.Displace::new);
        }
        return !order.overtakes() && facts.isBehind(Overlap.KEYS)
                ? Optional.of(new Course.Wait(Overlap.KEYS))
                : Optional.empty();
    }

    /** A write without a test joins the queue only if one of its keys is on a canary. */
    private boolean joinsQueue() {
        if (!order.isProtected() || isUnvoted()) return false;
        if (order.checks().hasTest()) return !order.isRepair();
        return !order.isUrgent() && RequiredChecks.canWait(order.plan()) && facts.isBlockedOrQueued();
    }

    private boolean isUnvoted() {
        return order.request().kind() == DeliveryRequest.Kind.UNVOTED;
    }

    /** A tuning step gives way to any test, and a long test to a repair. */
    private Optional<RolloutRecord> findWeaker(List<RolloutLock> locks) {
        return facts.findTuningStep(locks).or(() -> order.isRepair() ? facts.findLongTest(locks) : Optional.empty());
    }

    private Course chooseChecks() {
        if (!order.isRollout()) {
            if (isUnvoted() || !order.checks().hasVote() || !order.plan().allowsVote()) return new Course.Store(false);
            if (!facts.mayHaveVoters()) return new Course.Store(true);
            if (!facts.movesFiles()) return new Course.Store(false);
        }
        if (!order.checks().hasTest() || !facts.mayHaveVoters())
            return vote(order.checks().describeException().filter(_ -> order.isProtected()));
        Optional<String> gap = facts.findTrafficGap();
        if (gap.isPresent()) return vote(gap);
        return order.isQueuedRollout() ? new Course.Test("") : chooseTest();
    }

    /** A file has only one set of canaries, so a test needs it for itself. */
    private Course chooseTest() {
        List<RolloutLock> locks = order.listOtherLocks();
        Optional<RolloutRecord> weaker = findWeaker(locks);
        if (order.isRepair()) {
            if (weaker.isPresent()) return new Course.Displace(weaker.get());
            if (!locks.isEmpty()) return vote(Optional.of("another rollout or repair is changing the same file"));
        } else {
            Optional<RolloutRecord> running = facts.findRollout();
            if (running.filter(RolloutRecord::paused).isPresent())
                return new Course.Refuse("Nothing was published: the write can be tested only after rollout "
                        + running.get().number()
                        + " of the same file, which is paused. Resume or stop it, or skip the test with --intended.");
            if (running.isPresent()) return new Course.Wait(Overlap.ROLLOUT);
            // The stage gives every affected application a canary, also one whose traffic would not justify it.
            if (facts.isBehind(Overlap.APPLICATIONS)) return new Course.Wait(Overlap.APPLICATIONS);
        }
        CourseFacts.Forecast forecast = facts.forecast();
        // The later votes of a tested write leave a silent instance out, and an atomic one must not.
        Optional<String> silence = forecast.votes().describeSilence(_ -> true);
        if (silence.isPresent() && order.strategy() == WriteStrategy.ATOMIC)
            return new Course.Refuse("Nothing was published: " + silence.get());
        if (forecast.obstacle().isPresent()) return vote(forecast.obstacle());
        if (weaker.isPresent()) return new Course.Displace(weaker.get());
        return new Course.Test(forecast.reachesNonVoters() ? ProtectedWrites.NON_VOTERS : "");
    }

    private Course vote(Optional<String> noCanary) {
        return new Course.Vote(
                order.isRollout() || order.strategy() == WriteStrategy.ATOMIC || facts.isTooLarge(),
                noCanary.map(why -> ProtectedWrites.NO_CANARY + why).orElse(""));
    }
}
