package dev.attune.config.change;

import java.util.Locale;

/** The state of a change request. */
public enum ChangeState {
    /** Being written by its author. */
    DRAFT,
    /** Waiting for approval; its edits do not change any more. */
    REVIEW,
    /** May be released. */
    APPROVED,
    /** Every edit is a release, made in one transaction. */
    RELEASED,
    /** Rejected or withdrawn. */
    REJECTED,
    /** A rollout is in progress. The change becomes released if it commits, and approved again otherwise. */
    RELEASING;

    /** Returns the state in words, for messages. */
    public String label() {
        return this == REVIEW ? "pending approval" : name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a change in this state still waits for its release. */
    public boolean isOpen() {
        return this == DRAFT || this == REVIEW || this == APPROVED;
    }
}
