package dev.attune.access;

/** The permission that a route requires. Every route names exactly one; there is no default. */
public enum Permission {
    /** No authentication. Only for responses that reveal nothing about the data, such as liveness checks. */
    PUBLIC,
    /** Any valid token, whatever its role. For responses about the caller itself. */
    KNOWN,
    /** Reading the server's own metrics. */
    MONITOR,
    /** Reading configuration, keys and the cluster status. */
    READ,
    /** Changing configuration, keys and leases. */
    PUBLISH,
    /** Reading raw keys: all of them with {@link #READ}, or some by a {@link KeyGrant}. */
    READ_KEYS,
    /** Changing raw keys and leases: all of them with {@link #PUBLISH}, or some by a {@link KeyGrant}. */
    WRITE_KEYS,
    /** Creating, listing and revoking tokens: all of them with {@link #ADMIN}, or some by {@link Verb#ISSUE_TOKEN}. */
    ISSUE_TOKENS,
    /** Managing the cluster, its members and its tokens, and taking backups. */
    ADMIN
}
