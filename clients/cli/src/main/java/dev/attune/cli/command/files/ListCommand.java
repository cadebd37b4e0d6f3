package dev.attune.cli.command.files;

import dev.attune.api.files.ApplicationList;
import dev.attune.api.files.EnvironmentList;
import dev.attune.api.files.FileList;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code list} command. */
@Command(name = "list", description = "List environments, applications or files.")
public final class ListCommand extends BaseCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "ENV[/APP]",
            description = "ENV lists its applications, ENV/APP its files (default: all environments).")
    String place = "";

    @Option(names = "--overlay", paramLabel = "NAME", description = "Only files of this overlay.")
    @Nullable String cluster;

    @Override
    public Integer call() {
        String trimmed = place.endsWith("/") ? place.substring(0, place.length() - 1) : place;
        String[] parts = trimmed.isEmpty() ? new String[0] : trimmed.split("/", -1);
        ApiClient client = context.client();
        switch (parts.length) {
            case 0 ->
                context.answer(
                        client.get(ApiPath.of("envs"), EnvironmentList.class),
                        list -> showNames("ENVIRONMENT", list.environments()));
            case 1 ->
                context.answer(
                        client.get(ApiPath.environment(parts[0]).resolve("apps"), ApplicationList.class),
                        list -> showNames("APPLICATION", list.applications()));
            case 2 -> context.answer(new FileApi(client).list(parts[0], parts[1], cluster), this::showFiles);
            default ->
                throw new IllegalArgumentException(
                        place + " is neither an environment nor an application (expected: ENV or ENV/APP)");
        }
        return 0;
    }

    private void warnIfEmpty(boolean empty) {
        if (empty && !place.isEmpty())
            context.terminal().say("warning: " + place + " does not exist, or has nothing that you may read");
    }

    private String showNames(String heading, List<String> names) {
        warnIfEmpty(names.isEmpty());
        var table = Table.of(heading);
        names.forEach(table::row);
        return context.show(table);
    }

    private String showFiles(FileList list) {
        warnIfEmpty(list.files().isEmpty());
        var table = Table.of("FILE", "OVERLAY", "RELEASE", "REVISION", "AUTHOR", "TIME");
        for (FileList.Entry file : list.files())
            table.row(
                    file.location().file(),
                    file.location().cluster(),
                    file.release(),
                    file.revision(),
                    file.author(),
                    TimeFormatter.show(file.time()));
        return context.show(table);
    }
}
