package dev.attune.cli.command.support;

import dev.attune.api.catalog.RuleList;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiPath;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.util.List;

/** Tells the user what rules cover, after a command that has succeeded. */
public final class RuleReport {
    private RuleReport() {}

    /** Returns the rules of an environment or application; none if it does not exist, and after a warning if the request fails. */
    public static List<RuleList.Entry> read(CommandContext context, ApiPath scope) {
        try {
            return context.client()
                    .get(scope.resolve("rules"), RuleList.class)
                    .body()
                    .rules();
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.NOT_FOUND)
                context.warnings()
                        .add(WarningCode.NOT_CHECKED.with("The rules could not be listed: " + e.getMessage()));
            return List.of();
        }
    }

    /** Prints what the rules in a file or its settings cover. The server has warned of those that cover nothing. */
    public static void printCoverage(CommandContext context, Coordinate file) {
        if (context.json()) return;
        for (RuleList.Entry each : read(context, ApiPath.application(file.environment(), file.application())))
            if (each.matches()
                    && each.file().equals(file.file())
                    && !each.kind().equals("tuning-policy"))
                context.terminal().say(describe(each) + " covers " + each.coverage());
    }

    public static String describe(RuleList.Entry rule) {
        return (rule.kind() + " " + rule.name()).strip();
    }
}
