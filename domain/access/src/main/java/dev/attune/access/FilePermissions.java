package dev.attune.access;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A principal's permissions on files. A file that it may not read is reported as not found. */
public record FilePermissions(List<Grant> grants) {
    /** No permissions. */
    public static final FilePermissions NONE = new FilePermissions(List.of());

    private static final FilePermissions READER = new FilePermissions(List.of(Grant.everywhere(EnumSet.of(Verb.READ))));
    private static final FilePermissions PUBLISHER = new FilePermissions(List.of(Grant.everywhere(
            EnumSet.of(Verb.READ, Verb.REPORT, Verb.EDIT, Verb.RELEASE, Verb.APPROVE, Verb.ROLLBACK))));
    private static final FilePermissions ADMIN = new FilePermissions(
            List.of(Grant.everywhere(EnumSet.complementOf(EnumSet.of(Verb.OBSERVE, Verb.ISSUE_TOKEN)))));

    public FilePermissions {
        grants = List.copyOf(grants);
    }

    /** Returns the permissions that a role has without any grant. */
    public static FilePermissions of(Role role) {
        return switch (role) {
            case READER -> READER;
            case PUBLISHER -> PUBLISHER;
            case ADMIN -> ADMIN;
            case SCOPED, MONITOR -> NONE;
        };
    }

    /** Returns only the permission to read. */
    public FilePermissions onlyReading() {
        return new FilePermissions(grants.stream()
                .filter(each -> each.includes(Verb.READ))
                .map(each -> new Grant(each.environment(), each.application(), each.file(), EnumSet.of(Verb.READ)))
                .toList());
    }

    /** Returns only the grants that allow reading secrets, so that callers who see the same secrets compare equal. */
    public FilePermissions ofSecrets() {
        return new FilePermissions(
                grants.stream().filter(each -> each.includes(Verb.READ_SECRET)).toList());
    }

    public FilePermissions with(Collection<Grant> more) {
        List<Grant> all = new ArrayList<>(grants);
        all.addAll(more);
        return new FilePermissions(all);
    }

    /** Returns whether the verb is allowed on the file in every overlay. An empty application or file means any. */
    public boolean allows(Verb verb, String environment, String application, String file) {
        for (Grant each : grants) {
            // An environment's rules affect all of its files, so the grant must cover them all.
            boolean covered = verb == Verb.ADMIN && application.isEmpty()
                    ? each.coversAllOf(environment)
                    : each.covers(environment, application, file);
            if (covered && each.includes(verb)) return true;
        }
        return false;
    }

    public boolean allows(Verb verb, Coordinate file) {
        if (allows(verb, file.environment(), file.application(), file.file())) return true;
        for (Grant each : grants) if (each.coversByOverlay(file) && each.includes(verb)) return true;
        return false;
    }

    /** Returns whether the verb is allowed on the file in at least one overlay. */
    public boolean allowsInSomeOverlay(Verb verb, String environment, String application, String file) {
        return allows(verb, environment, application, file)
                || (!file.isEmpty()
                        && grants.stream()
                                .anyMatch(each -> each.coversInSomeOverlay(environment, application, file)
                                        && each.includes(verb)));
    }

    /** Returns whether the holder's instances of an application only observe, whatever else the holder may do. */
    public boolean onlyObserves(String environment, String application) {
        return allows(Verb.OBSERVE, environment, application, "");
    }

    /** Returns whether every file of the environment may be read. */
    public boolean readsAllOf(String environment) {
        return grants.stream().anyMatch(each -> each.coversAllOf(environment) && each.includes(Verb.READ));
    }

    /** Returns whether anything in the environment may be read. */
    public boolean sees(String environment) {
        return allows(Verb.READ, environment, "", "");
    }

    /** Returns whether the verb is allowed on every file of the application, including future files. */
    public boolean allowsAll(Verb verb, String environment, String application) {
        return grants.stream().anyMatch(each -> each.coversAllOf(environment, application) && each.includes(verb));
    }

    /** Returns whether one grant allows all these verbs on every file that another grant covers. */
    public boolean allowsTogether(Set<Verb> verbs, Grant files) {
        return grants.stream().anyMatch(each -> verbs.stream().allMatch(each::includes) && each.contains(files));
    }

    /** Returns whether the verb is allowed on every file that a grant covers, including future files. */
    public boolean allowsAll(Verb verb, Grant files) {
        return allowsTogether(EnumSet.of(verb), files);
    }

    /**
     * Checks that every verb is allowed.
     *
     * @throws AttuneException {@code NOT_FOUND} if the file may not even be read, otherwise {@code PERMISSION_DENIED}
     */
    public void require(Collection<Verb> verbs, String environment, String application, String file) {
        require(verbs, verb -> allows(verb, environment, application, file));
    }

    public void require(Verb verb, Coordinate file) {
        require(List.of(verb), each -> allows(each, file));
    }

    static void require(Collection<Verb> verbs, Predicate<Verb> allowed) {
        for (Verb verb : verbs) {
            if (allowed.test(verb)) continue;
            if (!allowed.test(Verb.READ)) throw absent();
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "You may not do this here (needed: " + verb.word() + ").");
        }
    }

    /** Checks that all of these files may be read. An empty collection means every file of the application. */
    public void requireReadable(String environment, String application, Collection<String> files) {
        if (files.isEmpty() && !allowsAll(Verb.READ, environment, application)) {
            if (!allows(Verb.READ, environment, application, "")) throw absent();
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "This token may not see every file of the application (expected: name those that it may).");
        }
        for (String file : files) require(List.of(Verb.READ), environment, application, file);
    }

    /** Returns the error for a resource that may not be read. It does not reveal whether the resource exists. */
    public static AttuneException absent() {
        return new AttuneException(
                ErrorCode.NOT_FOUND, "This does not exist, or your token does not have the right to see it.");
    }
}
