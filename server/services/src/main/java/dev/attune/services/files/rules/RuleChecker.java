package dev.attune.services.files.rules;

import dev.attune.access.FilePermissions;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.catalog.UnknownName;
import dev.attune.services.files.checks.Schemas;
import dev.attune.services.files.policies.OverrideKind;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.policies.PolicyTexts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds what the rules of an application cover, and warns when a write or a new rule leaves one without a target. Thread-safe; blocks. */
public final class RuleChecker {
    private final KeyspaceClient store;
    private final PolicyFiles policies;
    private final Schemas schemas;
    private final Audit audit;

    public RuleChecker(KeyspaceClient store, PolicyFiles policies, Schemas schemas, Audit audit) {
        this.store = store;
        this.policies = policies;
        this.schemas = schemas;
        this.audit = audit;
    }

    /** Returns the rules of an application, except its channels and grants. Returns none unless the caller may read all its files. */
    public List<Rule> list(
            StoreView view, FilePermissions caller, ForeignKeySearch search, String environment, String application) {
        if (!caller.allowsAll(Verb.READ, environment, application)) return List.of();
        EnvironmentSettings settings = readSettings(view, environment);
        Coverage whole = coverName(caller, environment, application);
        List<Rule> rules = new ArrayList<>();
        List<Rule> own = match(new ApplicationFiles(view, environment, application, Map.of()))
                .list(settings, audit.millis());
        Map<String, Map<String, String>> elsewhere = new HashMap<>();
        own.stream()
                .filter(each -> !whole.isEmpty() && isUnmatchedKey(each))
                .collect(Collectors.groupingBy(Rule::file, Collectors.mapping(Rule::name, Collectors.toList())))
                .forEach(
                        (file, patterns) -> elsewhere.put(file, search.find(environment, application, file, patterns)));
        for (Rule each : own) {
            String other = isUnmatchedKey(each)
                    ? elsewhere.getOrDefault(each.file(), Map.of()).get(each.name())
                    : null;
            Coverage coverage =
                    whole.isEmpty() ? whole : other == null ? each.coverage() : Coverage.of("keys in " + other);
            rules.add(new Rule(each.kind(), environment, application, each.file(), each.name(), coverage));
        }
        Integer approvals = settings.applicationApprovals().get(application);
        if (approvals != null)
            rules.add(new Rule(Rule.Kind.APPROVALS, environment, application, "", approvals.toString(), whole));
        for (String each : settings.delivery().untestedKeys().getOrDefault(application, List.of()))
            rules.add(new Rule(Rule.Kind.UNTESTED_KEY, environment, application, "", each, whole));
        if (!OverrideKind.KILL_SWITCH
                .list(view, environment, application, audit.millis())
                .isEmpty()) rules.add(new Rule(Rule.Kind.KILL_SWITCH, environment, application, "", "", whole));
        return rules;
    }

    public static EnvironmentSettings readSettings(StoreView view, String environment) {
        return view.get(EnvironmentSettings.key(environment))
                .map(each -> EnvironmentSettings.decode(each.value()))
                .orElse(EnvironmentSettings.NONE);
    }

    /** Returns the coverage of a rule for a whole application, or for the environment if the application is empty. */
    public Coverage coverName(FilePermissions caller, String environment, String application) {
        Coverage found = Coverage.of(
                application.isEmpty() ? "the environment" : "the application",
                UnknownName.find(store, caller, environment, application));
        boolean deleted = found.isEmpty()
                && CatalogEntry.decode(store.one(CatalogEntry.key(environment, application), ReadLevel.STALE)
                                .orElse(null))
                        .deleted();
        return deleted ? new Coverage(Coverage.State.DELETED, found.text()) : found;
    }

    private static boolean isUnmatchedKey(Rule rule) {
        return rule.kind() == Rule.Kind.ENVIRONMENT_KEY && rule.coverage().state() == Coverage.State.NOTHING;
    }

    /** Warns of the rules that the caller has just saved, if they cover nothing. */
    public void checkSaved(Principal caller, String environment, String application, Predicate<Rule> saved) {
        runCheck(
                environment,
                application,
                () -> new Transactions(store)
                                .run(view -> list(
                                        view,
                                        caller.rights(),
                                        new ForeignKeySearch(view, caller.rights()),
                                        environment,
                                        application))
                                .stream()
                                .filter(each -> each.coverage().isEmpty() && saved.test(each))
                                .forEach(Rule::warn));
    }

    /** Warns of the new rules in the saved settings of an environment, if they cover nothing. */
    public void checkSaved(
            Principal caller, String environment, EnvironmentSettings before, EnvironmentSettings after) {
        after.applicationApprovals().forEach((application, count) -> {
            if (!count.equals(before.applicationApprovals().get(application)))
                checkSaved(caller, environment, application, rule -> rule.kind() == Rule.Kind.APPROVALS);
        });
        after.delivery().untestedKeys().forEach((application, patterns) -> {
            if (!application.equals(DeliveryDefaults.ALL_APPLICATIONS)
                    && !patterns.equals(before.delivery().untestedKeys().get(application)))
                checkSaved(caller, environment, application, rule -> rule.kind() == Rule.Kind.UNTESTED_KEY);
        });
        for (ProtectionGuard each : after.delivery().guards()) {
            if (each.application().equals(DeliveryDefaults.ALL_APPLICATIONS)
                    || before.delivery().guards().contains(each)) continue;
            Coverage whole = coverName(caller.rights(), environment, each.application());
            if (whole.isEmpty())
                new Rule(Rule.Kind.GUARD, environment, each.application(), "", each.name(), whole).warn();
        }
        after.emergencyPolicies().stream()
                .filter(each -> !before.emergencyPolicies().contains(each))
                .map(each -> each.split("/", 2)[0])
                .distinct()
                .forEach(application -> checkSaved(
                        caller, environment, application, rule -> rule.kind() == Rule.Kind.EMERGENCY_POLICY));
        for (EnvironmentSettings.Freeze each : after.freezes())
            if (each.toMillis() <= audit.millis() && !before.freezes().contains(each))
                new Rule(
                                Rule.Kind.FREEZE,
                                environment,
                                "",
                                "",
                                "",
                                Coverage.nothing("it ended at " + Instant.ofEpochMilli(each.toMillis()) + "."))
                        .warn();
    }

    /** Warns if a canary rule selects an application that looks misspelled. One that only reads shared files need not exist. */
    public void checkAudience(Principal caller, String environment, Audience audience) {
        for (String application : audience.applications())
            if (UnknownName.isWellFormed(application))
                UnknownName.find(store, caller.rights(), environment, application)
                        .filter(name -> name.meant().isPresent())
                        .ifPresent(name -> name.warn("The canary rule"));
    }

    /** Warns if a pin of this key would cover nothing. */
    public void checkPin(Principal caller, String environment, String application, String key) {
        if (!caller.rights().allowsAll(Verb.READ, environment, application)) return;
        runCheck(environment, application, () -> {
            Rule pin = new Transactions(store)
                    .run(view -> match(new ApplicationFiles(view, environment, application, Map.of()))
                            .describePin(key));
            if (pin.coverage().isEmpty())
                UnknownName.find(store, caller.rights(), environment, application)
                        .ifPresentOrElse(name -> name.warn("The rule " + pin.title()), pin::warn);
        });
    }

    /** Warns of the rules that a valid write adds without a target or takes the target from, and of keys that escape a rule. */
    public void checkWrite(List<NextFile> write) {
        if (write.isEmpty() || (write.size() == 1 && isOutsideRules(write.get(0)))) return;
        Map<Coordinate, NextFile> next = new LinkedHashMap<>();
        write.forEach(each -> next.put(each.file(), each));
        String environment = write.get(0).file().environment();
        SharedRules shared = new SharedRules(write.get(0).snapshot().view(), environment, next, policies, schemas);
        write.stream()
                .collect(Collectors.groupingBy(each -> each.file().application(), TreeMap::new, Collectors.toList()))
                .forEach((application, own) ->
                        runCheck(environment, application, () -> checkApplication(own, next, shared)));
        write.stream()
                .filter(each ->
                        each.snapshot().settings().shared() && each.content().isPresent())
                .findFirst()
                .ifPresent(each -> runSharedCheck(each.file(), shared::checkImporters));
    }

    /** A quick test for the most common write. */
    private static boolean isOutsideRules(NextFile next) {
        Coordinate file = next.file();
        StoreView view = next.snapshot().view();
        return !isRule(file)
                && !SharedRules.mayOverride(next)
                && next.snapshot().settings().equals(FileSettings.NONE)
                && !PolicyFiles.hasPolicyFiles(view, file)
                && view.firstKey(FileSettings.all(file.environment(), file.application()))
                        .isEmpty();
    }

    private static boolean isRule(Coordinate file) {
        return PolicyTexts.isPolicy(file) || file.file().endsWith(FileSchema.SUFFIX);
    }

    private void checkApplication(List<NextFile> own, Map<Coordinate, NextFile> next, SharedRules shared) {
        FileSnapshot any = own.get(0).snapshot();
        String environment = any.file().environment();
        String application = any.file().application();
        ApplicationFiles after = new ApplicationFiles(any.view(), environment, application, next);
        runSharedCheck(any.file(), () -> shared.checkOverrides(own, after));
        boolean writesRule = own.stream().anyMatch(each -> isRule(each.file()));
        if (!writesRule && after.settings().isEmpty() && !PolicyFiles.hasPolicyFiles(any.view(), any.file())) return;
        // The application is being renamed or deleted, which reports its rules together.
        if (next.size() > 1 && after.list().isEmpty()) return;
        ApplicationFiles before = new ApplicationFiles(any.view(), environment, application, Map.of());
        ApplicationRules rules = match(after);
        rules.listUnreadable().forEach(Rule::warn);
        own.forEach(each -> new EscapedKeys(before, after, schemas).check(each.file()));
        // Most writes change only values, and need not read the other files.
        if (!writesRule
                && own.stream().allMatch(each -> before.outline(each.file()).equals(after.outline(each.file()))))
            return;
        List<Rule> gaps = rules.list(any.environment(), audit.millis()).stream()
                .filter(each -> each.coverage().isEmpty())
                .toList();
        if (gaps.isEmpty()) return;
        Map<String, Coverage> earlier = new HashMap<>();
        match(before)
                .list(any.environment(), audit.millis())
                .forEach(each -> earlier.put(each.title(), each.coverage()));
        for (Rule each : gaps) {
            Coverage old = earlier.get(each.title());
            // Only checkSaved can tell whether a new environment key is meant for another environment.
            if (each.kind() == Rule.Kind.ENVIRONMENT_KEY
                    ? old != null && !old.isEmpty()
                    : !each.coverage().equals(old)) each.warn();
        }
    }

    private ApplicationRules match(ApplicationFiles files) {
        return new ApplicationRules(files, policies, schemas);
    }

    /** Omits the cause of a failure, which may quote a file that the writer may not read. */
    private static void runSharedCheck(Coordinate file, Runnable check) {
        try {
            check.run();
        } catch (AttuneException | IllegalArgumentException e) {
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED, file + " was not compared with the rules of other applications.");
        }
    }

    /** A warning must not fail a write. An emergency policy may have an invalid application name. */
    private static void runCheck(String environment, String application, Runnable check) {
        try {
            check.run();
        } catch (AttuneException | IllegalArgumentException e) {
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    "The rules of " + environment + "/" + application + " were not checked: " + e.getMessage());
        }
    }
}
