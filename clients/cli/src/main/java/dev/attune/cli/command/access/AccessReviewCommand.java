package dev.attune.cli.command.access;

import dev.attune.api.access.AccessReview;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code attune file access}. */
@Command(
        description = {
            "Show who can read or change a file, and why.",
            "Includes those who read its values through an import or a reference. Needs the role admin."
        })
public final class AccessReviewCommand extends BaseCommand {
    @Mixin
    FileArgument argument = new FileArgument();

    @Option(names = "--secrets", description = "Only those who may read its secrets.")
    boolean secretsOnly;

    @Override
    public Integer call() {
        AccessReview all = context.client()
                .get(ApiPath.file(argument.file()).resolve("access"), AccessReview.class)
                .body();
        AccessReview review = new AccessReview(
                all.holders().stream()
                        .filter(each -> !secretsOnly
                                || each.verbs().contains("read-secret")
                                || each.indirectVerbs().contains("read-secret"))
                        .toList(),
                all.limits());
        context.answer(
                CliJson.tree(review),
                () -> toTable(review).text().stripTrailing() + "\n\n" + String.join("\n", review.limits()));
        return 0;
    }

    private static Table toTable(AccessReview review) {
        Table table = Table.of("KIND", "NAME", "LAST USED", "ACCESS", "GIVEN BY");
        for (AccessReview.Holder each : review.holders()) {
            List<String> access = describeAccess(each);
            for (int i = 0; i < Math.max(access.size(), each.sources().size()); i++) {
                String verbs = i < access.size() ? access.get(i) : "";
                String source =
                        i < each.sources().size() ? describe(each.sources().get(i)) : "";
                if (i > 0) table.row("", "", "", verbs, source);
                else
                    table.row(
                            each.kind(),
                            each.name() + (each.detail().isEmpty() ? "" : " (" + each.detail() + ")"),
                            TokenCommands.describe(each.activity()),
                            verbs,
                            source);
            }
        }
        return table;
    }

    private static List<String> describeAccess(AccessReview.Holder holder) {
        List<String> verbs = new ArrayList<>(holder.verbs());
        if (verbs.contains("admin"))
            verbs.removeAll(List.of("read", "report", "edit", "release", "approve", "rollback"));
        List<String> lines = new ArrayList<>();
        if (!verbs.isEmpty()) lines.add(String.join(",", verbs));
        int more = holder.through().size() - 1;
        if (more >= 0)
            lines.add(String.join(",", holder.indirectVerbs()) + " through "
                    + holder.through().get(0) + (more > 0 ? " and " + more + " more" : ""));
        return lines;
    }

    private static String describe(AccessReview.Source source) {
        if (source.grant() == null) return "role " + source.role();
        return source.group() == null ? source.grant() : "group " + source.group() + ": " + source.grant();
    }
}
