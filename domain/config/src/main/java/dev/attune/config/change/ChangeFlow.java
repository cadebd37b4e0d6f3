package dev.attune.config.change;

import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.CallerNames;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The state machine of a change: {@code DRAFT → REVIEW → APPROVED → RELEASED}, or {@code REJECTED} from any of the
 * first three. During a rollout the change is {@code RELEASING}, and it returns to {@code APPROVED} if the rollout does
 * not commit. Each transition returns the new change, or fails with a message that names the required state.
 */
public final class ChangeFlow {
    // Part of the stored format: only these prefixes distinguish a change whose release failed from one never released.
    private static final String ROLLOUT_NOTE = "rollout ";
    private static final String REFUSED_NOTE = "refused: ";
    private static final Pattern ROLLED_BACK_NOTE =
            Pattern.compile(ROLLOUT_NOTE + "\\d+ (?:stopped|undone|rolled back)");
    // Likewise, only its note distinguishes a closed change from a rejected one.
    private static final Pattern CLOSED_NOTE =
            Pattern.compile("closed by |superseded by a later (?:state of source|promotion from) ");

    private final EnvironmentSettings rules;

    public ChangeFlow(EnvironmentSettings rules) {
        this.rules = rules;
    }

    /** Asks for approval; a change that needs none is approved at once. */
    public Change submit(Change change) {
        require(change, "submitted", Set.of(ChangeState.DRAFT));
        ChangeState next = rules.approvals() == 0 ? ChangeState.APPROVED : ChangeState.REVIEW;
        return change.in(next, List.of(), 0, "");
    }

    /** Adds an approval. If the environment requires approvals, the author may not approve. */
    public Change approve(Change change, String who) {
        require(change, "approved", Set.of(ChangeState.REVIEW));
        if (rules.approvals() > 0 && CallerNames.isSame(who, change.author()))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "The author may not approve this change (expected: somebody else).");
        if (change.approvers().stream().anyMatch(each -> CallerNames.isSame(each, who)))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, who + " has approved this change already.");
        List<String> approvers = new ArrayList<>(change.approvers());
        approvers.add(who);
        boolean enough = approvers.size() >= rules.approvals();
        return change.in(enough ? ChangeState.APPROVED : ChangeState.REVIEW, approvers, 0, "");
    }

    public Change reject(Change change, String why) {
        require(change, "rejected", Set.of(ChangeState.DRAFT, ChangeState.REVIEW, ChangeState.APPROVED));
        String note = CLOSED_NOTE.matcher(why).lookingAt() ? "rejected: " + why : why;
        return change.in(ChangeState.REJECTED, change.approvers(), 0, note);
    }

    /** Ends a change that is no longer wanted. The note says who has closed it, or what has superseded it. */
    public Change close(Change change, String note) {
        require(change, "closed", Set.of(ChangeState.DRAFT, ChangeState.REVIEW, ChangeState.APPROVED));
        return change.in(ChangeState.REJECTED, change.approvers(), 0, note);
    }

    /** Returns whether a change is {@code REJECTED} because it was closed, and not by a reviewer. */
    public static boolean wasClosed(Change change) {
        return change.state() == ChangeState.REJECTED
                && CLOSED_NOTE.matcher(change.note()).lookingAt();
    }

    /** Returns the change to the draft state. Its approvals are discarded, because the content may change. */
    public Change reopen(Change change) {
        require(change, "reopened", Set.of(ChangeState.REVIEW, ChangeState.APPROVED));
        return change.in(ChangeState.DRAFT, List.of(), 0, "");
    }

    /** Checks that the edits may still be replaced. */
    public void requireOpen(Change change) {
        require(change, "edited", Set.of(ChangeState.DRAFT));
    }

    /** Schedules the release, or cancels the schedule if {@code dueMillis} is 0. */
    public Change schedule(Change change, long dueMillis) {
        require(change, "scheduled", Set.of(ChangeState.APPROVED));
        requireApproved(change);
        return change.in(ChangeState.APPROVED, change.approvers(), dueMillis, "");
    }

    /** Records why a scheduled release failed, and cancels the schedule. The change stays approved. */
    public Change missed(Change change, String why) {
        return change.in(change.state(), change.approvers(), 0, why);
    }

    /** Checks that the change may be released now. */
    public void requireReleasable(Change change, long nowMillis) {
        require(change, "released", Set.of(ChangeState.APPROVED));
        requireApproved(change);
        rules.requireNotFrozen(nowMillis);
    }

    /** Returns an open change as if it were approved, for an emergency release. It gains no approvers. */
    public Change waiveApprovals(Change change) {
        require(change, "released", Set.of(ChangeState.DRAFT, ChangeState.REVIEW, ChangeState.APPROVED));
        return change.in(ChangeState.APPROVED, change.approvers(), change.dueMillis(), "");
    }

    // The environment may require more approvals than when the change was approved.
    private void requireApproved(Change change) {
        if (change.approvers().size() < rules.approvals())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "approvals: " + change.approvers().size() + " (needed: " + rules.approvals()
                            + "; reopen and submit it again)");
    }

    /** Marks the change as being released by a rollout. */
    public Change releasing(Change change, long rollout, long nowMillis) {
        requireReleasable(change, nowMillis);
        return change.in(ChangeState.RELEASING, change.approvers(), 0, "released by rollout " + rollout);
    }

    /** Returns the change to the approved state after its rollout did not commit. The note records the outcome. */
    public static Change returnedByRollout(Change change, long rollout, String outcome) {
        String why = ROLLOUT_NOTE + rollout + " " + outcome;
        require(change, "given back", Set.of(ChangeState.RELEASING));
        return change.in(ChangeState.APPROVED, change.approvers(), 0, why);
    }

    /** Returns a released change whose outcome a rollout has yet to decide. */
    public static Change takenOver(Change change, long rollout) {
        return released(change, List.of())
                .in(ChangeState.RELEASING, change.approvers(), 0, "released by rollout " + rollout);
    }

    /** Returns the change in the released state. */
    public static Change released(Change change, List<Change.Result> results) {
        return new Change(
                change.id(),
                ChangeState.RELEASED,
                change.author(),
                change.message(),
                change.createdMillis(),
                change.edits(),
                change.approvers(),
                0,
                "",
                results,
                change.coauthors());
    }

    /** Checks that the change may be undone. */
    public static void requireReleased(Change change) {
        require(change, "undone", Set.of(ChangeState.RELEASED));
    }

    private static void require(Change change, String what, Set<ChangeState> states) {
        if (!states.contains(change.state()))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "A change that is "
                            + (wasClosed(change) ? "closed" : change.state().label()) + " cannot be " + what
                            + " (needed: "
                            + states.stream().sorted().map(ChangeState::label).collect(Collectors.joining(", "))
                            + ").");
    }

    /** Returns the change after an instance has rejected its release. */
    public Change refused(Change change, String reason) {
        return missed(change, REFUSED_NOTE + reason);
    }

    /** Returns how the last release of an approved change has failed, as the API names it. */
    public static Optional<String> findFailure(Change change) {
        if (change.state() != ChangeState.APPROVED || change.note().isEmpty()) return Optional.empty();
        if (ROLLED_BACK_NOTE.matcher(change.note()).lookingAt()) return Optional.of("rolled-back");
        return Optional.of(change.note().startsWith(REFUSED_NOTE) ? "refused" : "not-released");
    }

    /** Returns whether the last rollout of an approved change did not commit. */
    public static boolean wasReturnedByRollout(Change change) {
        return change.state() == ChangeState.APPROVED && change.note().startsWith(ROLLOUT_NOTE);
    }
}
