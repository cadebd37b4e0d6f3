package dev.attune.services.auth.holders;

import dev.attune.access.Grant;
import dev.attune.access.KeyGrant;
import dev.attune.access.Role;
import dev.attune.config.record.Records;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.auth.UserRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The grants on files of one token, user, group or trust rule, for a caller that rewrites them. Checks no permissions.
 *
 * @param holder such as {@code group team-orders}
 * @param grantsMax how many grants on files the holder can have
 * @param command sets the present permissions again
 * @param unchanged holds until somebody changes the records that {@code replace} writes
 * @param replace returns the writes that give the holder other grants
 */
public record StoredGrants(
        String holder,
        Role role,
        List<Grant> grants,
        int grantsMax,
        String command,
        List<Compare> unchanged,
        Function<List<Grant>, List<Operation>> replace) {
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
                scope -> List.of(toPut(stored, token.role(), scope)));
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
            writes.add(user.withAccess(user.role(), scope).toPut());
            logins.forEach(each -> writes.add(toPut(each, user.role(), scope)));
            return writes;
        });
    }

    private static Operation toPut(KeyValue token, Role role, Scope scope) {
        return Operation.Put.of(
                token.key(),
                TokenRecord.of(token.key(), token.value())
                        .withAccess(role, scope)
                        .value());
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
                Scope.GRANTS_MAX - rule.keys().size(),
                toCommand(
                        "attune trust put " + name + " ISSUER-AND-CLAIM-OPTIONS",
                        rule.grants(),
                        rule.groups(),
                        rule.keys()),
                listConditions(List.of(stored)),
                grants -> List.of(Operation.Put.of(
                        stored.key(),
                        Records.write(new TrustRule(
                                rule.issuer(), rule.audience(), rule.claims(), grants, rule.keys(), rule.groups())))));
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
                Scope.GRANTS_MAX - scope.keys().size(),
                toCommand(command, scope.grants(), scope.groups(), scope.keys()),
                listConditions(records),
                grants -> replace.apply(new Scope(grants, scope.groups(), scope.keys())));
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
