package dev.attune.services.delivery.changes;

/**
 * Selects what a rollback to a time undoes.
 *
 * @param application empty for the whole environment
 * @param timeMillis epoch milliseconds; what became current at or after this time is undone
 * @param shared whether to include files that applications outside the scope read
 * @param deleteNew whether to delete files that did not exist
 */
public record RollbackScope(
        String environment, String application, long timeMillis, boolean shared, Secrets secrets, boolean deleteNew) {
    /** What becomes of the secrets that have changed since. */
    public enum Secrets {
        RESTORE_ALL,
        KEEP_ROTATED,
        KEEP_ALL
    }
}
