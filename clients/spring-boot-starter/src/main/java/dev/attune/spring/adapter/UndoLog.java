package dev.attune.spring.adapter;

/** Collects the actions that restore the old state if applying a release fails. Not thread-safe. */
@FunctionalInterface
public interface UndoLog {
    /** Adds an action. After a failure the actions run in reverse order, and the environment has the old values. */
    void add(Runnable action);

    /** Adds an action that runs after the whole undo log, when all beans have their old values again. */
    default void addAfterUndo(Runnable action) {
        add(action);
    }
}
