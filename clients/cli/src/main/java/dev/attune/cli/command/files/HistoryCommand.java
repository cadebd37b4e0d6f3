package dev.attune.cli.command.files;

import dev.attune.api.files.ReleaseInfo;
import dev.attune.api.files.ReleaseList;
import dev.attune.api.overview.HistoryPage;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.TimeArguments;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.command.support.WriteLookup;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code attune history}. */
@Command(
        description = {
            "Show what changed, or list the releases of a file.",
            "Each write is shown with its time, author, changed keys and outcome, newest first. An application's history includes the files that it imports."
        })
public final class HistoryCommand extends BaseCommand {
    /** The exit code of {@code --wait} if an application is worse since a write. */
    public static final int WORSE = 11;

    /** The exit code of {@code --wait} if a write was not judged. */
    public static final int NOT_JUDGED = 12;

    private static final int LIMIT = 20;
    private static final int PAGE = 200;

    @Parameters(
            index = "0",
            paramLabel = "ENV[/APP[[/OVERLAY]/FILE]]",
            description = "An environment, application or file, such as prod/orders.")
    String address = "";

    @Option(names = "--overlay", paramLabel = "NAME", description = "The file's overlay (default: default).")
    @Nullable String cluster;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show all writes since this time: " + TimeArguments.EXAMPLES + ".")
    @Nullable String since;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Only writes of this key and those below it, such as flags.checkout.")
    String key = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Number of writes to show, or of releases up to 100 (default: 20, or all with --since).")
    @Nullable Integer limit;

    @Option(
            names = "--wait",
            description =
                    "Wait for the bake time of the newest and all baking writes, or those that --since or --limit selects. Exits with 0 (no harm seen), 11 (worse) or 12 (not judged).")
    boolean waits;

    @Option(names = "--write", paramLabel = "N", description = "Show only this write.")
    @Nullable Long write;

    @Override
    public Integer call() throws InterruptedException {
        String[] names = address.split("/", 3);
        if (names.length == 3 && since == null && key.isEmpty() && !waits && write == null) return listReleases();
        if (write != null && (since != null || limit != null))
            throw new IllegalArgumentException("--write takes neither --since nor --limit");
        if (cluster != null)
            throw new IllegalArgumentException(
                    "--overlay applies only to the releases of a file. Writes are shown for all overlays.");
        if (limit != null && limit < 1) throw new IllegalArgumentException("--limit: " + limit + " (expected: >= 1)");
        TimeArguments times = TimeArguments.of(context);
        Instant start = since == null ? null : times.readPast("--since", since);
        ApiPath path = ApiPath.environment(Names.require("environment", names[0]))
                .resolve("history")
                .queryUnlessEmpty("app", names.length > 1 ? names[1] : "")
                .query(
                        "file",
                        names.length == 3 ? FileAddress.parse(address, null).file() : null)
                .queryUnlessEmpty("key", key)
                .query("since", start);
        HistoryPage found = write != null
                ? WriteLookup.find(context.client(), path, write)
                : readWrites(path, Objects.requireNonNullElse(limit, start == null ? LIMIT : Integer.MAX_VALUE));
        HistoryPage history = waits ? awaitResults(path, found) : found;
        if (history.writes().isEmpty()) context.markNothingFound();
        String period =
                start == null ? " (times in " + ZoneId.systemDefault() + ")" : " since " + times.describe(start);
        context.answer(CliJson.tree(history), () -> HistoryText.format(address + period, history));
        HistoryText.listGaps(history).forEach(context.terminal()::say);
        if (!context.json() && write == null && !history.writes().isEmpty())
            context.terminal().say("To undo one write, run: attune rollback " + names[0] + " --write N");
        if (!waits) return 0;
        if (history.writes().stream().anyMatch(each -> each.bake() == null))
            context.terminal()
                    .say(
                            "A write has no bake time if it took no effect, if no application that uses it reports metrics or logs, or if the bake time is off.");
        return BakeWait.toExitCode(history.writes());
    }

    private HistoryPage awaitResults(ApiPath path, HistoryPage found) throws InterruptedException {
        List<HistoryPage.Write> selected = since == null && limit == null && write == null
                ? BakeWait.selectRecent(found.writes())
                : found.writes();
        if (selected.isEmpty()) return found;
        // Later writes do not push these out of the page.
        ApiPath same = path.query("before", selected.get(0).revision() + 1)
                .query("limit", Math.min(PAGE, found.writes().size()));
        var wait =
                new BakeWait(() -> context.client().get(same, HistoryPage.class).body(), context.terminal()::say);
        return new HistoryPage(wait.await(selected), null, found.retainedSince(), found.unreadable());
    }

    private HistoryPage readWrites(ApiPath path, int wanted) {
        ApiClient client = context.client();
        List<HistoryPage.Write> writes = new ArrayList<>();
        Long before = null;
        HistoryPage page;
        do {
            // The node compares the releases of every write of a page, and applies --key only then.
            int size = key.isEmpty() ? Math.min(PAGE - 1, wanted - writes.size()) + 1 : PAGE;
            page = client.get(path.query("before", before).query("limit", size), HistoryPage.class)
                    .body();
            writes.addAll(page.writes());
            before = page.before();
        } while (before != null && writes.size() <= wanted);
        if (writes.size() <= wanted) return new HistoryPage(writes, null, page.retainedSince(), page.unreadable());
        return new HistoryPage(writes.subList(0, wanted), writes.get(wanted - 1).revision(), null, page.unreadable());
    }

    private int listReleases() {
        Coordinate file = FileAddress.parse(address, cluster);
        int wanted = Objects.requireNonNullElse(limit, LIMIT);
        context.answer(new FileApi(context.client()).history(file, wanted), first -> {
            var table = Table.of("RELEASE", "STATE", "KIND", "WRITE", "AUTHOR", "TIME", "SHA-256", "MESSAGE");
            for (ReleaseList.Entry entry : readVisible(file, first, wanted)) {
                ReleaseInfo release = entry.info();
                table.row(
                        release.release(),
                        state(entry, first.current()),
                        Boolean.TRUE.equals(entry.emergency())
                                ? "emergency"
                                : release.kind().toLowerCase(Locale.ROOT).replace("rollback", "undo"),
                        release.revision(),
                        release.author(),
                        TimeFormatter.show(Objects.requireNonNullElse(entry.activated(), release.time())),
                        release.sha256()
                                .substring(0, Math.min(12, release.sha256().length())),
                        TimeFormatter.localizeMessage(release.message()).replaceAll("\\n+", "; "));
            }
            return context.show(table);
        });
        return 0;
    }

    /** Reads further pages to make up for hidden releases. */
    private List<ReleaseList.Entry> readVisible(Coordinate file, ReleaseList first, int wanted) {
        List<ReleaseList.Entry> visible = new ArrayList<>();
        ReleaseList page = first;
        while (true) {
            page.releases().stream()
                    .filter(each -> each.hidden() == null)
                    .limit(wanted - visible.size())
                    .forEach(visible::add);
            if (visible.size() == wanted
                    || page.before() == null
                    || page.releases().isEmpty()) return visible;
            page = context.client()
                    .get(ApiPath.file(file).resolve("releases").query("before", page.before()), ReleaseList.class)
                    .body();
        }
    }

    /** Returns whether a release is current or serves a canary (gray) rule, or else how it ended. */
    private static String state(ReleaseList.Entry entry, @Nullable Long current) {
        if (current != null && entry.info().release() == current) return "current";
        if (entry.rule() != null) return "canary rule " + entry.rule();
        if ("released".equals(entry.outcome())) return "";
        if (entry.result() != null) return ApiWords.outcome(entry.result(), entry.stopped());
        return entry.gray() && !"pending".equals(entry.outcome())
                ? "canary rule (ended)"
                : Objects.requireNonNullElse(entry.outcome(), "");
    }
}
