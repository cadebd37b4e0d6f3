package dev.attune.cli.command.files;

import dev.attune.api.files.ReleaseInfo;
import dev.attune.api.files.ReleaseList;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.Table;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code attune history}. */
@Command(description = "List the releases of a file, newest first.")
public final class HistoryCommand extends BaseCommand {
    @Mixin
    FileArgument argument = new FileArgument();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "20",
            description = "Number of releases to show, at most 100 (default: ${DEFAULT-VALUE}).")
    int limit = 20;

    @Override
    public Integer call() {
        context.answer(new FileApi(context.client()).history(argument.file(), limit), history -> {
            var table = Table.of("RELEASE", "STATE", "KIND", "REVISION", "AUTHOR", "TIME", "SHA-256", "MESSAGE");
            for (ReleaseList.Entry entry : history.releases()) {
                ReleaseInfo release = entry.info();
                table.row(
                        release.release(),
                        state(entry, history.current()),
                        Boolean.TRUE.equals(entry.emergency())
                                ? "emergency"
                                : release.kind().toLowerCase(Locale.ROOT),
                        release.revision(),
                        release.author(),
                        TimeFormatter.show(release.time()),
                        release.sha256()
                                .substring(0, Math.min(12, release.sha256().length())),
                        release.message());
            }
            return context.show(table);
        });
        return 0;
    }

    /** Returns whether a release is current or serves a canary (gray) rule, or else how it ended. */
    private static String state(ReleaseList.Entry entry, @Nullable Long current) {
        if (current != null && entry.info().release() == current) return "current";
        if (entry.rule() != null) return "canary " + entry.rule();
        if ("released".equals(entry.outcome())) return "";
        return entry.gray() ? "canary (ended)" : Objects.requireNonNullElse(entry.outcome(), "");
    }
}
