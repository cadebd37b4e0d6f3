package dev.attune.workflows.rules;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.record.Records;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.services.auth.holders.GrantHolders;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.catalog.UnknownName;
import dev.attune.services.files.policies.OverrideKind;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.rules.Coverage;
import dev.attune.services.files.rules.ForeignKeySearch;
import dev.attune.services.files.rules.Rule;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.delivery.NotificationKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads the rules that a caller may see. It adds those of environments, channels and grants to what the {@link RuleChecker} lists. Blocks. */
record RuleFinder(
        StoreView view, RuleChecker checker, FilePermissions caller, long nowMillis, ForeignKeySearch search) {
    RuleFinder(StoreView view, RuleChecker checker, FilePermissions caller, long nowMillis) {
        this(view, checker, caller, nowMillis, new ForeignKeySearch(view, caller));
    }

    /** Returns the environments that exist, or that have settings, overrides or channels. */
    Set<String> listEnvironments() {
        Set<String> names = new TreeSet<>(
                new CatalogReader(view.store()).listNames("", view.level()).names());
        view.firstKeys(EnvironmentSettings.all(), 0).forEach(key -> names.add(EnvironmentSettings.environmentOf(key)));
        for (OverrideKind kind : OverrideKind.values())
            kind.list(view, "", "", nowMillis).forEach(each -> names.add(each.part(0)));
        view.range(NotificationKeys.CHANNELS)
                .forEach(each ->
                        names.add(Records.read(each.value(), Channel.class).environment()));
        return names;
    }

    /** Returns the applications that a rule names, whether they exist or not. */
    Set<String> listApplications(String environment) {
        EnvironmentSettings settings = RuleChecker.readSettings(view, environment);
        Set<String> names = new TreeSet<>(settings.applicationApprovals().keySet());
        names.addAll(settings.delivery().untestedKeys().keySet());
        settings.emergencyPolicies().forEach(each -> names.add(each.split("/", 2)[0]));
        view.firstKeys(FileSettings.all(environment), 0)
                .forEach(key -> names.add(FileSettings.file(key).application()));
        view.firstKeys(PolicyTexts.sourcesBelow(environment + "/"), 0)
                .forEach(key -> names.add(PolicyTexts.source(key).application()));
        for (OverrideKind kind : OverrideKind.values())
            kind.list(view, environment, "", nowMillis).forEach(each -> names.add(each.part(1)));
        listChannels(environment).forEach(each -> names.addAll(each.applications()));
        names.removeIf(each -> !UnknownName.isWellFormed(each));
        return names;
    }

    /** Returns the rules of an application. For an empty name, returns those of the whole environment. */
    List<Rule> list(String environment, String application) {
        Coverage whole = checker.coverName(caller, environment, application);
        List<Rule> rules = new ArrayList<>(
                application.isEmpty()
                        ? listOfEnvironment(environment, whole)
                        : checker.list(view, caller, search, environment, application));
        for (Channel each : listChannels(environment))
            if (application.isEmpty()
                    ? each.applications().isEmpty()
                    : each.applications().contains(application))
                rules.add(new Rule(Rule.Kind.CHANNEL, environment, application, "", each.name(), whole));
        return rules;
    }

    private List<Rule> listOfEnvironment(String environment, Coverage whole) {
        EnvironmentSettings settings = RuleChecker.readSettings(view, environment);
        List<Rule> rules = new ArrayList<>();
        if (settings.approvals() > 0)
            rules.add(new Rule(Rule.Kind.APPROVALS, environment, "", "", String.valueOf(settings.approvals()), whole));
        for (String each :
                settings.delivery().untestedKeys().getOrDefault(DeliveryDefaults.ALL_APPLICATIONS, List.of()))
            rules.add(new Rule(Rule.Kind.UNTESTED_KEY, environment, "", "", each, whole));
        for (EnvironmentSettings.Freeze each : settings.freezes())
            if (each.toMillis() > nowMillis)
                rules.add(new Rule(
                        Rule.Kind.FREEZE,
                        environment,
                        "",
                        "",
                        "until " + Instant.ofEpochMilli(each.toMillis()),
                        whole));
        if (OverrideKind.KILL_SWITCH.list(view, environment, "", nowMillis).stream()
                .anyMatch(each -> each.part(1).isEmpty()))
            rules.add(new Rule(Rule.Kind.KILL_SWITCH, environment, "", "", "", whole));
        return rules;
    }

    private List<Channel> listChannels(String environment) {
        if (!caller.allows(Verb.ADMIN, environment, "", "")) return List.of();
        return view.range(NotificationKeys.channels(environment)).stream()
                .map(each -> Records.read(each.value(), Channel.class))
                .toList();
    }

    /** Returns the grants that depend on this name. Only an administrator of the cluster may see them. */
    List<Rule> listGrants(String environment, String application) {
        List<Rule> rules = new ArrayList<>();
        Map<String, Coverage> coverages = new HashMap<>();
        GrantHolders.forEach(view, nowMillis, (holder, grant) -> {
            String pattern = application.isEmpty() ? grant.environment() : grant.application();
            if (pattern.equals("*") || !grant.covers(environment, application, "")) return;
            String named = UnknownName.isWellFormed(grant.application()) ? grant.application() : application;
            rules.add(new Rule(
                    Rule.Kind.GRANT,
                    environment,
                    named,
                    "",
                    "to " + holder,
                    coverages.computeIfAbsent(named, absent -> checker.coverName(caller, environment, named))));
        });
        return rules;
    }
}
