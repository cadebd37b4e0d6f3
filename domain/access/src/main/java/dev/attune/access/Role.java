package dev.attune.access;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Locale;

/** The role of a token, which determines its permissions. */
public enum Role {
    /** May read configuration, keys and the cluster status. */
    READER,
    /** May also change configuration, keys and leases. */
    PUBLISHER,
    /** May do everything. */
    ADMIN,
    /** May do only what its token's grants on files and raw keys allow. */
    SCOPED,
    /** May read the server's own metrics, but no data. */
    MONITOR;

    public boolean allows(Permission permission) {
        return switch (permission) {
            case PUBLIC, KNOWN -> true;
            case MONITOR -> this != SCOPED;
            case READ, READ_KEYS -> this != SCOPED && this != MONITOR;
            case PUBLISH, WRITE_KEYS -> this == PUBLISHER || this == ADMIN;
            case ADMIN, ISSUE_TOKENS -> this == ADMIN;
        };
    }

    /** Returns the lower-case name that the API uses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses the API name of a role. Fails with {@code INVALID_ARGUMENT}. */
    public static Role parse(String word) {
        for (Role role : values()) if (role.word().equals(word)) return role;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT, "role: unknown (expected: admin, publisher, reader, scoped or monitor)");
    }
}
