package dev.attune.services.instances.subscribe;

/** Imports or placeholders have made an update too large for a shared thread. The caller builds it again as exclusive large work. */
final class LargeUpdateException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LargeUpdateException() {
        super(null, null, false, false);
    }
}
