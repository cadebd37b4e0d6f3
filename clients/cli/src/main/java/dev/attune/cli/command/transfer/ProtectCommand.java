package dev.attune.cli.command.transfer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.api.catalog.RuleList;
import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.ConditionalUpdate;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.RuleReport;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Turns the protection of an environment on or off. */
@Command(
        description = {
            "Test each write on one canary first, and undo it if an application gets worse.",
            "One instance gets the value for about 90 seconds, and is compared with the others. If it gets worse, the write is rolled back.",
            "An application needs two instances, some traffic and metrics: in Spring Boot, Actuator and a token with the permission report."
                    + " The output says what each application gets.",
            "For the manual's page, run: attune help protection"
        })
final class ProtectCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
    String environment = "";

    @Option(names = "--off", description = "Turn the protection off.")
    boolean off;

    @Override
    public Integer call() {
        ApiClient client = context.client();
        ApiPath path = ApiPath.environment(environment);
        ApiPath settings = path.resolve("settings");
        ConditionalUpdate.send(
                client, settings, old -> ApiRequest.json("PUT", settings, ((ObjectNode) old).put("protect", !off)));
        List<RuleList.Entry> rules = off ? List.of() : RuleReport.read(context, path);
        List<RuleList.Entry> applications = rules.stream()
                .filter(each -> each.kind().equals(ProtectedWrites.RULE)
                        && !each.application().isEmpty())
                .toList();
        ObjectNode result = CliJson.object().put("protect", !off);
        result.set("applications", CliJson.tree(applications));
        context.answer(result, () -> off ? environment + " is not protected" : describe(applications));
        if (context.json()) return 0;
        if (!off && rules.stream().noneMatch(each -> each.kind().equals("channel")))
            context.terminal()
                    .say("Nobody hears of an automatic undo yet. To add a channel, see: attune notify set --help");
        return 0;
    }

    private String describe(List<RuleList.Entry> applications) {
        Table table = Table.of("APPLICATION", "GETS");
        for (RuleList.Entry each : applications)
            table.row(each.application(), (each.matches() ? "" : "nothing: ") + each.coverage());
        return environment + " is protected\n" + (applications.isEmpty() ? "" : context.show(table));
    }
}
