package dev.attune.cli.command.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.api.access.TokenInfo;
import dev.attune.api.access.TokenList;
import dev.attune.api.cluster.LevelInfo;
import dev.attune.api.cluster.MemberList;
import dev.attune.api.cluster.MemberReport;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.doctor.Diagnosis;
import dev.attune.cli.doctor.Finding;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Shows the {@link Diagnosis} of the cluster. */
@Command(
        description = {
            "Diagnose cluster problems and suggest fixes.",
            "Checks the leader, members, disks, certificates, clocks, Attune versions and backups. If you are"
                    + " an administrator, it also checks tokens. Exits with code 1 if it finds a problem. If the command only gives advice, it exits with code 0."
        })
final class DoctorCommand extends BaseCommand {
    @Override
    public Integer call() {
        ApiClient client = context.client();
        List<MemberReport> members = client.get(ApiPath.of("cluster", "members"), MemberList.class)
                .body()
                .members();
        List<Finding> findings = new ArrayList<>(Diagnosis.of(members, tokens(client, members), Instant.now()));
        findLevel(client).flatMap(Diagnosis::checkLevel).ifPresent(findings::add);
        boolean healthy = findings.stream().noneMatch(each -> each.severity() == Finding.Severity.PROBLEM);
        ObjectNode json = CliJson.object().put("healthy", healthy);
        ArrayNode listed = json.putArray("findings");
        Table table = Table.of("KIND", "FINDING");
        for (Finding each : findings) {
            String severity = each.severity().name().toLowerCase(Locale.ROOT);
            listed.addObject()
                    .put("severity", severity)
                    .put("code", each.code())
                    .put("what", each.what())
                    .put("next", each.next());
            table.row(severity, each.what()).row("  to do", each.next());
        }
        context.answer(
                json,
                () -> (healthy ? "The cluster is healthy.\n" : "") + (findings.isEmpty() ? "" : context.show(table)));
        return healthy ? 0 : 1;
    }

    /** Earlier versions have no level. */
    private static Optional<LevelInfo> findLevel(ApiClient client) {
        try {
            return Optional.of(
                    client.get(ApiPath.of("cluster", "level"), LevelInfo.class).body());
        } catch (AttuneException refused) {
            return Optional.empty();
        }
    }

    /** Returns no tokens if they cannot be listed, which needs an administrator and a leader. */
    private static List<TokenInfo> tokens(ApiClient client, List<MemberReport> members) {
        if (members.stream()
                .noneMatch(each -> each.info().leader() && each.replica().version() != null)) return List.of();
        try {
            return client.get(ApiPath.of("tokens"), TokenList.class).body().tokens();
        } catch (AttuneException refused) {
            return List.of();
        }
    }
}
