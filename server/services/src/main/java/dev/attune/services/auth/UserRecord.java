package dev.attune.services.auth;

import dev.attune.access.Role;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.CallerNames;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;

/**
 * A local user, stored under {@code \0user/<folded name>}.
 *
 * @param scope the permissions in addition to those of the role
 * @param lastLoginMillis 0 before the first login
 */
public record UserRecord(
        String name, Role role, Scope scope, PasswordHasher.Hash password, long createdMillis, long lastLoginMillis) {
    private static final String FOLDER = "user/";

    public static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    public static Bytes key(String name) {
        return SystemKeys.of(FOLDER + CallerNames.fold(name));
    }

    public static UserRecord decode(Bytes stored) {
        return Records.read(stored, UserRecord.class);
    }

    public Operation toPut() {
        return Operation.Put.of(key(name), Records.write(this));
    }

    public UserRecord withAccess(Role newRole, Scope newScope) {
        return new UserRecord(name, newRole, newScope, password, createdMillis, lastLoginMillis);
    }

    UserRecord withPassword(PasswordHasher.Hash newPassword) {
        return new UserRecord(name, role, scope, newPassword, createdMillis, lastLoginMillis);
    }

    UserRecord withLastLogin(long millis) {
        return new UserRecord(name, role, scope, password, createdMillis, millis);
    }
}
