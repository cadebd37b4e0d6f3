package dev.attune.workflows.rules;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.catalog.RuleList;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.rules.Rule;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.instances.traffic.TrafficSurvey;
import java.util.ArrayList;
import java.util.List;

/** Lists all rules of an environment or application, and copies them for a rename. An empty application stands for the environment. Thread-safe; blocks. */
public final class RuleService {
    private final KeyspaceClient store;
    private final RuleChecker checker;
    private final Audit audit;
    private final ProtectionRules protection;

    public RuleService(
            KeyspaceClient store,
            RuleChecker checker,
            Audit audit,
            TrafficSurvey survey,
            InstanceDirectory instances,
            GuardProbe guards) {
        this.protection = new ProtectionRules(survey, instances, guards);
        this.store = store;
        this.checker = checker;
        this.audit = audit;
    }

    /** Returns the rules that the caller may see. The name need not exist. */
    public RuleList list(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        return new Transactions(store).run(view -> {
            RuleFinder finder = new RuleFinder(view, checker, caller.rights(), audit.millis());
            List<Rule> rules = new ArrayList<>(finder.list(environment, application));
            if (application.isEmpty())
                finder.listApplications(environment).forEach(each -> rules.addAll(finder.list(environment, each)));
            if (caller.may(Permission.ADMIN)) rules.addAll(finder.listGrants(environment, application));
            List<RuleList.Entry> entries =
                    new ArrayList<>(protection.list(view, caller.rights(), environment, application));
            rules.stream()
                    .distinct()
                    .map(each -> new RuleList.Entry(
                            each.kind().word(),
                            each.application(),
                            each.file(),
                            each.name(),
                            !each.coverage().isEmpty(),
                            each.coverage().text()))
                    .forEach(entries::add);
            return new RuleList(entries);
        });
    }

    /**
     * Gives a new name the kill switches, pins and pauses of an old one, and an application also its approvals and channels. It never relaxes a
     * rule, so an administrator of only these applications may do it. The old name keeps its rules, in case the rename is rolled back.
     */
    public void copy(Principal caller, String environment, String application, String target) {
        caller.require(List.of(Verb.ADMIN), environment, application, "");
        if (application.isEmpty()) caller.require(List.of(Verb.ADMIN), target, "", "");
        else requireAllFiles(caller, environment, List.of(application, target));
        new Transactions(store).run(view -> {
            RuleCopy copy = new RuleCopy(view, environment, application, target);
            return copy.commit(
                    audit.millis(),
                    audit.record(
                            caller.name(),
                            "rules.copy",
                            application.isEmpty() ? environment : environment + "/" + application,
                            "to " + target));
        });
    }

    private static void requireAllFiles(Principal caller, String environment, List<String> applications) {
        if (!applications.stream().allMatch(each -> caller.rights().allowsAll(Verb.ADMIN, environment, each)))
            throw new AttuneException(ErrorCode.PERMISSION_DENIED, "You may not do this here (needed: admin).");
    }
}
