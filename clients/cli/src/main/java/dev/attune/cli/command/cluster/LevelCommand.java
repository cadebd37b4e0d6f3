package dev.attune.cli.command.cluster;

import dev.attune.api.cluster.LevelInfo;
import dev.attune.api.cluster.LevelPreview;
import dev.attune.api.cluster.LevelRequest;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code attune cluster level}. */
@Command(
        description = {
            "Show or set the compatibility level, which selects the cluster's defaults.",
            "An upgraded cluster keeps the defaults of its earlier version. Without LEVEL, shows what the higher levels"
                    + " would change, and the files and tokens that they affect. Raising the level rules out a downgrade."
        })
final class LevelCommand extends BaseCommand {
    private static final ApiPath LEVEL = ApiPath.of("cluster", "level");

    @Parameters(arity = "0..1", paramLabel = "LEVEL", description = "The new level.")
    @Nullable Integer level;

    @Override
    public Integer call() {
        if (level == null) {
            context.answer(context.client().get(LEVEL.resolve("preview"), LevelPreview.class), LevelCommand::describe);
            return 0;
        }
        boolean raises =
                level > context.client().get(LEVEL, LevelInfo.class).body().level();
        context.answer(
                context.client().call(ApiRequest.json("PUT", LEVEL, new LevelRequest(level)), LevelInfo.class),
                now -> "The compatibility level is " + now.level() + "."
                        + (raises ? " The nodes can no longer be downgraded." : ""));
        return 0;
    }

    private static String describe(LevelPreview preview) {
        StringBuilder text = new StringBuilder("The compatibility level is " + preview.level());
        if (preview.behaviors().isEmpty()) return text + ", the newest.";
        text.append(".\n");
        int heading = preview.level();
        for (LevelPreview.Behavior each : preview.behaviors()) {
            if (each.level() != heading) text.append("\nLevel " + each.level() + ":\n");
            heading = each.level();
            text.append("  " + each.description() + "\n");
            each.affected().forEach(name -> text.append("    affects " + name + "\n"));
            int more = each.affectedCount() - each.affected().size();
            if (more > 0) text.append("    and " + more + " more\n");
        }
        return text + "\nAfter you raise the level, the nodes cannot be downgraded, even if you lower it again."
                + "\nTo raise the level: attune cluster level " + preview.newest();
    }
}
