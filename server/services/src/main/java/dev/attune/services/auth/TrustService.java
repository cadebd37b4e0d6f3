package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Stores the {@link TrustRule}s and their issuers' keys. The keys are replicated, so that even a node that starts during an outage of an
 * issuer accepts its tokens. Thread-safe; methods block unless they return a future.
 */
public final class TrustService {
    private static final String FOLDER = "trust/";
    public static final String RULES = FOLDER + "rule/";

    private final KeyspaceClient store;
    private final Audit audit;
    private final Function<TrustRule.Issuer, TrustRule.IssuerKeys> fetcher;
    private volatile Trust decoded = new Trust(List.of(), 0, Map.of(), Map.of());

    /**
     * @param fetcher fetches an issuer's keys; it blocks, and fails with {@code FAILED_PRECONDITION}
     */
    public TrustService(KeyspaceClient store, Audit audit, Function<TrustRule.Issuer, TrustRule.IssuerKeys> fetcher) {
        this.store = store;
        this.audit = audit;
        this.fetcher = fetcher;
    }

    /**
     * All rules and keys.
     *
     * @param versions the revisions of their records, which change with any of them
     * @param revision the store's revision of the read
     */
    public record Trust(
            List<Long> versions,
            long revision,
            Map<String, TrustRule> rules,
            Map<TrustRule.Issuer, TrustRule.IssuerKeys> keys) {}

    /** Returns the rules by name. */
    public Map<String, TrustRule> list(Principal caller) {
        caller.require(Permission.ADMIN);
        return Futures.await(read(ReadLevel.LINEARIZABLE)).rules();
    }

    /** Creates or replaces a rule. It fetches the issuer's keys, so that a wrong address shows at once. */
    public void put(Principal caller, String name, TrustRule rule) {
        caller.require(Permission.ADMIN);
        rule.requireValid();
        Scope.checkGrants(store, caller, rule.grants(), rule.groups());
        // A rule can be narrowed while its issuer is down.
        TrustRule.IssuerKeys known =
                Futures.await(read(ReadLevel.LINEARIZABLE)).keys().get(rule.issuer());
        Operation keys = Operation.Put.of(
                keysKey(rule.issuer()), Records.write(known != null ? known : fetcher.apply(rule.issuer())));

        new Transactions(store).run(view -> {
            EditedValue<TrustRule> stored = readRule(view, name);
            String after = AccessDetails.describe(rule);
            String detail =
                    stored.find().map(each -> describeChange(after, each)).orElse(after);
            return stored.commit(
                    Operation.Put.of(ruleKey(name), Records.write(rule)),
                    keys,
                    audit.record(caller.name(), "trust.put", name, detail));
        });
    }

    /** Removes a rule. Fails with {@code NOT_FOUND}. */
    public void remove(Principal caller, String name) {
        caller.require(Permission.ADMIN);
        new Transactions(store).run(view -> {
            EditedValue<TrustRule> stored = readRule(view, name);
            TrustRule before = stored.find()
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.NOT_FOUND, "There is no trust rule of this name. List them: attune trust list"));
            return stored.commit(
                    Operation.Delete.of(ruleKey(name)),
                    audit.record(caller.name(), "trust.remove", name, describeChange(AccessDetails.NONE, before)));
        });
    }

    private static EditedValue<TrustRule> readRule(StoreView view, String name) {
        return EditedValue.read(view, ruleKey(name), stored -> Records.read(stored, TrustRule.class));
    }

    private static String describeChange(String after, TrustRule before) {
        return AccessDetails.appendBefore(after, AccessDetails.describe(before));
    }

    /** Fetches an issuer's keys, and stores them if they have changed. */
    public TrustRule.IssuerKeys refresh(TrustRule.Issuer issuer) {
        TrustRule.IssuerKeys fetched = fetcher.apply(issuer);
        TrustRule.IssuerKeys stored =
                Futures.await(read(ReadLevel.STALE)).keys().get(issuer);
        TrustRule.IssuerKeys keys = fetched.retainExternal(stored);
        if (!keys.equals(stored))
            store.runWithoutListLimit(new Operation.Txn(
                    List.of(), List.of(Operation.Put.of(keysKey(issuer), Records.write(keys))), List.of()));
        return keys;
    }

    /** Completes with the rules, and the keys of the issuers that they name. */
    public CompletableFuture<Trust> read(ReadLevel level) {
        return store.async()
                .found(Operation.Range.of(KeyRange.prefix(SystemKeys.of(FOLDER))), level)
                .thenApply(found -> {
                    List<Long> versions = found.keyValues().stream()
                            .map(KeyValue::modRevision)
                            .toList();
                    Trust last = decoded;
                    if (!last.versions().equals(versions)) decoded = last = decode(versions, found.keyValues());
                    return new Trust(versions, found.revision(), last.rules(), last.keys());
                });
    }

    private static Trust decode(List<Long> versions, List<KeyValue> records) {
        Map<Bytes, Bytes> values = new HashMap<>();
        records.forEach(each -> values.put(each.key(), each.value()));
        Map<String, TrustRule> rules = new TreeMap<>();
        Map<TrustRule.Issuer, TrustRule.IssuerKeys> keys = new HashMap<>();
        for (KeyValue each : records) {
            if (!allRules().contains(each.key())) continue;
            TrustRule rule = Records.read(each.value(), TrustRule.class);
            rules.put(nameOf(each.key()), rule);
            keys.computeIfAbsent(
                    rule.issuer(),
                    issuer -> Records.read(
                            Objects.requireNonNull(values.get(keysKey(issuer))), TrustRule.IssuerKeys.class));
        }
        return new Trust(versions, 0, Collections.unmodifiableMap(rules), Map.copyOf(keys));
    }

    public static KeyRange allRules() {
        return KeyRange.prefix(SystemKeys.of(RULES));
    }

    public static String nameOf(Bytes ruleKey) {
        return ruleKey.toUtf8().substring(1 + RULES.length());
    }

    /** Returns the name under which a rule is among a principal's groups, so that changing it closes streams. No real group has a slash. */
    static String toGroup(String rule) {
        return RULES + rule;
    }

    public static Bytes ruleKey(String name) {
        return SystemKeys.of(RULES + name);
    }

    private static Bytes keysKey(TrustRule.Issuer issuer) {
        return SystemKeys.of(
                FOLDER + "keys/" + TokenRecord.hashOf(issuer.url() + "\n" + issuer.keysUrl() + "\n" + issuer.ca()));
    }
}
