package dev.attune.cli;

import dev.attune.cli.command.files.HistoryCommand;
import dev.attune.cli.command.transfer.ApplyCommand;
import dev.attune.model.ErrorCode;

/** The exit codes of the command. The numbers are part of its interface and never change their meaning. */
public enum ExitCode {
    OK(0, "success"),
    FAILED(1, "a write was refused, stopped or undone, or any other failure"),
    USAGE(2, "invalid arguments or input"),
    NOT_FOUND(3, "no such file, key, release or member"),
    CONFLICT(4, "the target was modified concurrently, or already exists"),
    UNAVAILABLE(5, "no node responded, or the cluster has no majority; nothing was changed"),
    DENIED(6, "the token is missing or invalid, or lacks a permission"),
    UNKNOWN_OUTCOME(7, "the change may or may not have been applied; check before you retry"),
    ABORTED(8, "the rollout was refused or stopped before any instance used it"),
    ROLLED_BACK(9, "the rollout was stopped or undone; the previous releases are active"),
    DRIFT(ApplyCommand.DRIFT, "the environment differs from its source, or a change is waiting"),
    WORSE(HistoryCommand.WORSE, "an application is worse since the write"),
    NOT_JUDGED(HistoryCommand.NOT_JUDGED, "the bake time could not judge the write"),
    INTERRUPTED(130, "stopped by Ctrl-C"),
    /** The launcher has the JVM kill itself with SIGKILL. */
    OUT_OF_MEMORY(137, "out of memory, or killed; a change may have been made");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    /** Returns the exit code for a failure. */
    public static ExitCode of(ErrorCode code) {
        return switch (code) {
            case INVALID_ARGUMENT, TOO_LARGE -> USAGE;
            case NOT_FOUND, LEASE_NOT_FOUND -> NOT_FOUND;
            case CONFLICT, ALREADY_EXISTS -> CONFLICT;
            case UNAUTHENTICATED, PERMISSION_DENIED -> DENIED;
            case NOT_LEADER, UNAVAILABLE, OVERLOADED, NO_SPACE, DEADLINE_EXCEEDED -> UNAVAILABLE;
            case OUTCOME_UNKNOWN -> UNKNOWN_OUTCOME;
            case COMPACTED, FUTURE_REVISION, FAILED_PRECONDITION, ALREADY_APPLIED, INTERNAL -> FAILED;
        };
    }

    public int number() {
        return number;
    }

    public String meaning() {
        return meaning;
    }
}
