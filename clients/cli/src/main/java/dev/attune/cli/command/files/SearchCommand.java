package dev.attune.cli.command.files;

import dev.attune.api.files.FileLocation;
import dev.attune.api.transfer.SearchResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.PagedList;
import dev.attune.cli.output.Table;
import dev.attune.model.config.Coordinate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code search} command. */
@Command(description = "Search file names, keys, values and all other text in all environments.")
public final class SearchCommand extends BaseCommand {
    private static final PagedList<SearchResponse> HITS =
            new PagedList<>(SearchResponse.class, "hits", "after", 10_000);

    @Parameters(index = "0", arity = "0..1", paramLabel = "TEXT", description = "The text to find, in any letter case.")
    String text = "";

    @Option(names = "--tag", paramLabel = "TAG", description = "Only files with this tag.")
    @Nullable String tag;

    @Option(names = "--owner", paramLabel = "NAME", description = "Only files with this owner.")
    @Nullable String owner;

    @Option(names = "--in", paramLabel = "ENV[/APP]", description = "Only this environment or application.")
    @Nullable String place;

    @Option(names = "--limit", paramLabel = "N", description = "Number of matches to show (default: all).")
    int limit = Integer.MAX_VALUE;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue a search that --limit has ended.")
    @Nullable String after;

    @Override
    public Integer call() {
        String[] parts = place == null ? new String[0] : place.split("/", 2);
        ApiPath path = ApiPath.of("search")
                .query("q", text)
                .query("env", parts.length > 0 ? parts[0] : null)
                .query("app", parts.length > 1 ? parts[1] : null)
                .query("tag", tag)
                .query("owner", owner);
        var response = HITS.read(context.client(), path, after, limit, next -> {});
        SearchResponse found = response.body();
        context.answer(response.json(), () -> {
            Table table = Table.of("FILE", "KEY", "VALUE");
            for (SearchResponse.Hit hit : found.hits()) {
                FileLocation at = hit.location();
                table.row(
                        FileAddress.show(new Coordinate(at.environment(), at.application(), at.cluster(), at.file())),
                        hit.line() == null ? Objects.requireNonNullElse(hit.key(), "") : "(line " + hit.line() + ")",
                        Objects.requireNonNullElse(hit.value(), ""));
            }
            return context.show(table);
        });
        if (found.after() == null) context.warnIfTruncated(response);
        else if (!context.json()) context.terminal().say("For more matches, add --after " + found.after());
        return 0;
    }
}
