package dev.attune.services.auth;

import dev.attune.access.Grant;
import dev.attune.access.KeyGrant;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.config.record.Records;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The grants on files and the groups of one token, user, group or trust rule, for a caller that rewrites them. Checks no permissions.
 *
 * @param holder such as {@code group team-orders}
 * @param grantsMax how many grants on files the holder can have
 * @param command sets the present permissions again
 * @param unchanged holds until somebody changes the records that {@code replace} writes
 * @param replace returns the writes that give the holder other grants and groups
 */
public record StoredGrants(
        String holder,
        Role role,
        List<Grant> grants,
        List<String> groups,
        int grantsMax,
        String command,
        List<Compare> unchanged,
        BiFunction<List<Grant>, List<String>, List<Operation>> replace) {
    // Matches no valid name. A scoped token without any permission would be read as a monitor.
    private static final Grant NOTHING = new Grant("(none)", "(none)", "(none)", Set.of(Verb.READ));
    private static final Map<String, String> ACTIONS =
            Map.of("token", "token.update", "user", "user.update", "group", "group.put", "trust", "trust.put");

    /** Returns the holders that have one of these grants or groups. Blocks. */
    public static List<StoredGrants> list(
            KeyspaceClient store, long nowMillis, Predicate<Grant> grant, Predicate<String> group) {
        List<StoredGrants> found = new ArrayList<>();
        forEach(store, nowMillis, each -> {
            if (each.grants.stream().anyMatch(grant) || each.groups.stream().anyMatch(group)) found.add(each);
        });
        return found;
    }

    /** Takes these grants and groups from every holder, each in an audited transaction. Blocks. */
    public static void remove(
            KeyspaceClient store, Audit audit, String who, Predicate<Grant> grant, Predicate<String> group) {
        boolean isDone = false;
        while (!isDone) {
            isDone = true;
            for (StoredGrants each : list(store, audit.millis(), grant, group)) {
                List<Operation> writes = new ArrayList<>(each.replace.apply(
                        each.grants.stream().filter(grant.negate()).toList(),
                        each.groups.stream().filter(group.negate()).toList()));
                String lost = Stream.concat(
                                each.grants.stream().filter(grant).map(Grant::describe),
                                each.groups.stream().filter(group).map(name -> "group " + name))
                        .collect(Collectors.joining(" "));
                String[] words = each.holder.split(" (?:rule )?", 2);
                writes.add(
                        audit.record(who, Objects.requireNonNull(ACTIONS.get(words[0])), words[1], "removed: " + lost));
                isDone &= store.runWithoutListLimit(new Operation.Txn(each.unchanged, writes, List.of()))
                        .succeeded();
            }
        }
    }

    /** Visits all holders but expired tokens. Logins change with their user, and browser sessions have no grants of their own. Blocks. */
    public static void forEach(KeyspaceClient store, long nowMillis, Consumer<StoredGrants> visitor) {
        // A login also writes its user, so one that is missed here fails the user's condition.
        List<KeyValue> users = new ArrayList<>();
        read(store, UserRecord.all(), users::add);
        Map<String, List<KeyValue>> logins = new HashMap<>();
        read(store, KeyRange.prefix(TokenRecord.folder()), each -> {
            TokenRecord token = TokenRecord.of(each.key(), each.value());
            if (token.isExpired(nowMillis)) return;
            if (token.source() == LoginSource.LOCAL)
                logins.computeIfAbsent(token.name(), none -> new ArrayList<>()).add(each);
            else visitor.accept(ofToken(each, token));
        });
        users.forEach(each -> visitor.accept(ofUser(each, logins)));
        read(store, Scope.allGroups(), each -> visitor.accept(ofGroup(each)));
        read(store, TrustService.allRules(), each -> visitor.accept(ofRule(each)));
    }

    private static void read(KeyspaceClient store, KeyRange range, Consumer<KeyValue> take) {
        store.each(range, Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, take);
    }

    private static StoredGrants ofToken(KeyValue stored, TokenRecord token) {
        return of(
                "token " + token.id() + " " + token.name(),
                token.role(),
                token.scope(),
                "attune token update " + token.id() + " --role " + token.role().word(),
                List.of(stored),
                // A delegated token belongs to the team of the application in its name.
                scope -> token.isDelegated()
                                && scope.grants().stream().noneMatch(each -> TokenDelegation.isNamedAfter(token, each))
                        ? TokenService.planDeletion(token)
                        : List.of(toPut(stored, token.role(), scope)));
    }

    private static StoredGrants ofUser(KeyValue stored, Map<String, List<KeyValue>> allLogins) {
        UserRecord user = UserRecord.decode(stored.value());
        List<KeyValue> logins = allLogins.getOrDefault(user.name(), List.of());
        List<KeyValue> records = new ArrayList<>(logins);
        records.add(stored);
        String command =
                "attune user update " + user.name() + " --role " + user.role().word();
        return of("user " + user.name(), user.role(), user.scope(), command, records, scope -> {
            List<Operation> writes = new ArrayList<>();
            writes.add(
                    user.withAccess(user.role(), orNothing(user.role(), scope)).toPut());
            logins.forEach(each -> writes.add(toPut(each, user.role(), scope)));
            return writes;
        });
    }

    private static Operation toPut(KeyValue token, Role role, Scope scope) {
        return Operation.Put.of(
                token.key(),
                TokenRecord.of(token.key(), token.value())
                        .withAccess(role, orNothing(role, scope))
                        .value());
    }

    private static Scope orNothing(Role role, Scope scope) {
        return role == Role.SCOPED && scope.equals(Scope.NONE) ? new Scope(List.of(NOTHING), List.of()) : scope;
    }

    private static StoredGrants ofGroup(KeyValue stored) {
        String name = Scope.groupOf(stored.key());
        return of(
                "group " + name,
                Role.SCOPED,
                Scope.decode(stored.value()),
                "attune group put " + name,
                List.of(stored),
                scope -> List.of(Operation.Put.of(stored.key(), scope.encode())));
    }

    private static StoredGrants ofRule(KeyValue stored) {
        String name = TrustService.nameOf(stored.key());
        TrustRule rule = Records.read(stored.value(), TrustRule.class);
        return new StoredGrants(
                "trust rule " + name,
                Role.SCOPED,
                rule.grants(),
                rule.groups(),
                Scope.GRANTS_MAX - rule.keys().size(),
                toCommand(
                        "attune trust put " + name + " ISSUER-AND-CLAIM-OPTIONS",
                        rule.grants(),
                        rule.groups(),
                        rule.keys()),
                listConditions(List.of(stored)),
                (grants, groups) -> List.of(Operation.Put.of(
                        stored.key(),
                        Records.write(new TrustRule(
                                rule.issuer(), rule.audience(), rule.claims(), grants, rule.keys(), groups)))));
    }

    private static StoredGrants of(
            String holder,
            Role role,
            Scope scope,
            String command,
            List<KeyValue> records,
            Function<Scope, List<Operation>> replace) {
        return new StoredGrants(
                holder,
                role,
                scope.grants(),
                scope.groups(),
                Scope.GRANTS_MAX - scope.keys().size(),
                toCommand(command, scope.grants(), scope.groups(), scope.keys()),
                listConditions(records),
                (grants, groups) -> replace.apply(new Scope(grants, groups, scope.keys())));
    }

    private static List<Compare> listConditions(List<KeyValue> records) {
        return records.stream()
                .map(each -> Compare.modRevisionIs(each.key(), each.modRevision()))
                .toList();
    }

    private static String toCommand(String start, List<Grant> grants, List<String> groups, List<KeyGrant> keys) {
        StringJoiner command = new StringJoiner(" ").add(start);
        grants.forEach(each -> command.add("--grant " + quote(each.describe())));
        groups.forEach(each -> command.add("--group " + quote(each)));
        keys.forEach(each -> command.add("--key-grant " + quote(each.prefix() + (each.write() ? ":write" : ":read"))));
        return command.toString();
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
