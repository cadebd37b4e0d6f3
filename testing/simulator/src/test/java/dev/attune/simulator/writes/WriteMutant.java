package dev.attune.simulator.writes;

import dev.attune.model.rollout.Directive;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.rollout.write.WriteDecision;
import dev.attune.rollout.write.WriteVerdict;
import dev.attune.simulator.check.Violation;
import java.util.Optional;
import java.util.Set;

/** Bugs in the mechanisms of a checked write, each with the violation that shows it. */
enum WriteMutant implements WriteParts {
    /** A report on the instance's latest update counts for whichever write has asked. */
    REPORT_OF_ANOTHER_WRITE(Violation.Kind.FALSE_COUNT) {
        @Override
        public Directive requestReceipt(Directive directive, Directive.Subject write) {
            return directive;
        }
    },
    /** A process that has started with a value confirms it, although it may be about to die of it. */
    START_CONFIRMS(Violation.Kind.FALSE_COUNT) {
        @Override
        public Directive requestReceipt(Directive directive, Directive.Subject write) {
            return directive.about(new Directive.Subject(write.write(), false));
        }
    },
    /** After a reconnection, several writes share an update, and so its result. */
    CATCH_UP_IN_ONE_UPDATE(Violation.Kind.WRONG_BLAME) {
        @Override
        public boolean catchesUpInSteps() {
            return false;
        }
    },
    /** A slow instance merges the steps again. */
    SDK_MERGES_WRITES(Violation.Kind.WRONG_BLAME) {
        @Override
        public boolean appliesWritesAlone() {
            return false;
        }
    },
    /** An orderly stop rolls a good value back. */
    STOP_TAKEN_FOR_CRASH(Violation.Kind.GOOD_WRITE_FAILED) {
        @Override
        public boolean isOrderly(boolean saidGoodbye) {
            return false;
        }
    },
    /** An application that has died of a value counts as having left. */
    CRASH_TAKEN_FOR_STOP(Violation.Kind.UNCONFIRMED_SUCCESS) {
        @Override
        public boolean isOrderly(boolean saidGoodbye) {
            return true;
        }
    },
    /** A write succeeds as soon as nobody is waited for, even if all its voters have crashed. */
    SUCCESS_WITHOUT_CONFIRMATION(Violation.Kind.UNCONFIRMED_SUCCESS) {
        @Override
        public Optional<WriteVerdict> decide(WriteDecision decision, long nowMillis) {
            return decision.decide(nowMillis)
                    .map(verdict -> verdict.kind() == WriteVerdict.Kind.HAND_OVER
                                    && !verdict.tally().has(Response.State.AWAITED)
                            ? new WriteVerdict(WriteVerdict.Kind.RELEASE, "", verdict.tally())
                            : verdict);
        }
    },
    /** A restarted node does not expect its voters back. */
    VOTERS_FORGOTTEN_AT_RESTART(Violation.Kind.VOTE_SKIPPED) {
        @Override
        public VoterRoster readRoster(VoterRoster stored) {
            return new VoterRoster(stored.nodes(), Set.of(), Set.of(), Set.of());
        }
    },
    /** An urgent write of another key carries along the value of an open write. */
    URGENT_WRITE_MISSES_THE_LOCK(Violation.Kind.FAILED_VALUE_KEPT) {
        @Override
        public boolean seesOpenWrites() {
            return false;
        }
    };

    final Violation.Kind shownBy;

    WriteMutant(Violation.Kind shownBy) {
        this.shownBy = shownBy;
    }
}
