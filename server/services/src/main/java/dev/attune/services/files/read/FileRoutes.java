package dev.attune.services.files.read;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.files.ApplicationList;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.files.EnvironmentList;
import dev.attune.api.files.FileList;
import dev.attune.api.files.FileNamePage;
import dev.attune.api.files.FileResponse;
import dev.attune.api.files.ReleaseInfo;
import dev.attune.api.files.ReleaseList;
import dev.attune.api.overview.EnvironmentSummary;
import dev.attune.config.format.Format;
import dev.attune.config.release.GrayRule;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.catalog.NameListing;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes that read files, their history and their diffs. */
public final class FileRoutes implements Routes {
    private static final String FILES = FileRequests.FILES;
    private static final String FILE = FileRequests.FILE;
    private static final int FILES_OF_PAGE = 100;
    private static final int FILES_OF_PAGE_MAX = 5_000;
    private static final int PAGE = 20;
    private static final String CONSISTENCY = "linearizable (default) or stale";
    private static final String MIN_REVISION = "oldest revision that will do";

    private final FileService files;

    public FileRoutes(FileService files) {
        this.files = files;
    }

    @Override
    public void mount(RouteTable table) {

        table.add(reading(FileRequests.onFile(Route.get(FILE, Permission.READ, "getFile", this::get)))
                .query("release", "number of the release; the current one when absent")
                .query(
                        "secrets",
                        "mask: the JSON masks secrets for every caller; reveal: the content in plaintext, audited")
                .query("key", "with secrets=reveal: only the value of this key")
                .query("profile", "with key: the profile whose document has it")
                .query("brief", "true: the JSON says who released it and when, without text and keys")
                .needs(Verb.READ)
                .returns(200, FileResponse.class)
                .returns(200, "text/plain")
                .headers(ApiHeader.ETAG, ApiHeader.RELEASE, ApiHeader.RELEASE_KIND, ApiHeader.SHA256)
                .summary("The text, or everything about it with Accept: application/json."));

        table.add(reading(Route.get(FILES, Permission.READ, "listFiles", this::list))
                .query("cluster", "only files of this cluster")
                .query("deleted", "true: the deleted files instead of the current ones")
                .needs(Verb.READ)
                .returns(200, FileList.class)
                .summary("The files of an application in all clusters, without their texts."));
        table.add(reading(Route.get("/api/v1/envs/{env}/files", Permission.READ, "listEnvironmentFiles", this::page))
                .query("after", "only files behind this one, as application/cluster/file; from the page before")
                .query("limit", "most files of the page, 1 to 5000; 100 when absent")
                .needs(Verb.READ)
                .returns(200, FileNamePage.class)
                .summary("The names of an environment's files in all applications."));
        table.add(reading(FileRequests.onFile(
                        Route.get(FILE + "/releases", Permission.READ, "listReleases", this::history)))
                .query("before", "only releases with smaller numbers; from the page before")
                .query("limit", "most releases of the page, 1 to 100; 20 when absent")
                .needs(Verb.READ)
                .returns(200, ReleaseList.class)
                .summary("The releases of a file, newest first, without their texts."));

        table.add(reading(FileRequests.onFile(Route.get(FILE + "/diff", Permission.READ, "diffFile", this::diff)))
                .query("from", "number of the older release; the parent of 'to' when absent")
                .query("to", "number of the newer release; the current one when absent")
                .query("context", "only so many unchanged lines around each change, and the last line; all when absent")
                .query("keysUpToLines", "leave the keys out for texts of more lines, which is much faster")
                .needs(Verb.READ)
                .returns(200, DiffResponse.class)
                .summary("What differs between two releases, by line and by key."));
        table.add(reading(Route.get("/api/v1/envs", Permission.READ, "listEnvironments", this::environments))
                .needs(Verb.READ)
                .returns(200, EnvironmentList.class)
                .summary("The environments that have or had files."));
        table.add(reading(Route.get("/api/v1/envs/{env}/apps", Permission.READ, "listApplications", this::applications))
                .needs(Verb.READ)
                .returns(200, ApplicationList.class)
                .summary("The applications of an environment that have or had files."));
        table.add(Route.get("/api/v1/envs/{env}/summary", Permission.READ, "summarizeEnvironment", this::summary)
                .needs(Verb.READ)
                .returns(200, EnvironmentSummary.class)
                .summary("The file that changed last in each application of an environment."));
    }

    private static Route reading(Route route) {
        return route.query("consistency", CONSISTENCY)
                .query("minRevision", MIN_REVISION)
                .headers(ApiHeader.REVISION);
    }

    private Reply get(Request request) {
        Coordinate file = FileRequests.coordinate(request);
        Optional<String> number = request.query("release");
        FileView read = number.isPresent()
                ? files.read(request.principal(), file, request.queryLong("release", 0), ReadLevel.of(request))
                : files.read(request.principal(), file, ReadLevel.of(request));
        Reply reply = show(request, file, read);
        Release release = read.release();
        return reply.header("ETag", etag(release))
                .header("Attune-Release", Long.toString(release.number()))
                .header("Attune-Release-Kind", release.kind().name())
                .header("Attune-Sha256", release.sha256())
                .header("Vary", "Accept")
                .revision(read.revision());
    }

    private Reply show(Request request, Coordinate file, FileView view) {
        String secrets = request.query("secrets").orElse("");
        if (secrets.equals("reveal")) {
            Bytes plaintext = files.reveal(
                    request.principal(),
                    file,
                    view,
                    request.query("key").orElse(""),
                    request.query("profile").orElse(""));
            return content(view, plaintext).header("Cache-Control", "no-store");
        }
        if (!secrets.isEmpty() && !secrets.equals("mask"))
            throw FileRequests.invalid("secrets: not understood (expected: mask or reveal)");
        if (!request.header("Accept").orElse("").contains("application/json"))
            return content(view, view.release().text());
        if (request.queryFlag("brief")) return Reply.json(200, FileJson.brief(file, view));
        FileResponse json = secrets.isEmpty()
                ? FileJson.view(
                        file,
                        view,
                        files.keys(request.principal(), file, view),
                        request.principal().rights())
                : FileJson.maskedView(file, view);
        return Reply.json(200, json);
    }

    /** Always plain text or bytes, because a stored page must never run in a browser. */
    private static Reply content(FileView view, Bytes content) {
        return Reply.bytes(
                200,
                view.format() == Format.BINARY ? "application/octet-stream" : "text/plain; charset=utf-8",
                content);
    }

    private Reply list(Request request) {
        String environment = FileRequests.name("environment", request.path("env"));
        String application = FileRequests.name("application", request.path("app"));
        Optional<String> cluster = request.query("cluster");
        FileListing found = request.queryFlag("deleted")
                ? files.listDeleted(request.principal(), environment, application, ReadLevel.of(request))
                : files.list(request.principal(), environment, application, ReadLevel.of(request));
        return Reply.json(200, FileJson.listing(found, cluster)).revision(found.revision());
    }

    private Reply summary(Request request) {
        ApplicationSummaries found =
                files.summarize(request.principal(), FileRequests.name("environment", request.path("env")));
        List<FileNamePage.Entry> newest = found.applications().stream()
                .flatMap(each -> Stream.ofNullable(each.newest()))
                .map(FileRoutes::toName)
                .toList();
        List<EnvironmentSummary.Canary> canaries = found.applications().stream()
                .flatMap(each -> each.canaries().stream())
                .map(each -> new EnvironmentSummary.Canary(
                        each.file().application(),
                        each.file().cluster(),
                        each.file().file(),
                        each.pointer().gray().stream().map(GrayRule::name).toList()))
                .toList();
        return Reply.json(200, new EnvironmentSummary(found.revision(), newest, canaries));
    }

    private static FileNamePage.Entry toName(FileListing.Entry each) {
        return new FileNamePage.Entry(
                each.file().application(),
                each.file().cluster(),
                each.file().file(),
                each.pointer().stable(),
                ApiValues.time(each.pointer().timeMillis()));
    }

    private Reply page(Request request) {
        String environment = FileRequests.name("environment", request.path("env"));
        int limit = (int) Math.max(1, Math.min(request.queryLong("limit", FILES_OF_PAGE), FILES_OF_PAGE_MAX));
        Coordinate after = request.query("after")
                .map(cursor -> parseCursor(environment, cursor))
                .orElse(null);
        FileListing listing = files.list(request.principal(), environment, after, limit, ReadLevel.of(request));
        List<FileNamePage.Entry> names =
                listing.files().stream().map(FileRoutes::toName).toList();
        String next =
                names.size() == limit ? toCursor(listing.files().get(limit - 1).file()) : null;
        return Reply.json(200, new FileNamePage(listing.revision(), names, next))
                .revision(listing.revision());
    }

    private static String toCursor(Coordinate file) {
        return file.application() + '/' + file.cluster() + '/' + file.file();
    }

    private static Coordinate parseCursor(String environment, String cursor) {
        String[] parts = cursor.split("/", 3);
        if (parts.length != 3) throw FileRequests.invalid("after: not understood (expected: application/cluster/file)");
        return FileRequests.checked(() -> new Coordinate(environment, parts[0], parts[1], parts[2]));
    }

    private Reply history(Request request) {
        long limit = Math.min(request.queryLong("limit", PAGE), Integer.MAX_VALUE);
        ReleasePage<ReleaseInfo> history = files.history(
                request.principal(),
                FileRequests.coordinate(request),
                request.queryLong("before", 0),
                (int) limit,
                ReadLevel.of(request),
                FileJson::release);
        return Reply.json(200, FileJson.history(history)).revision(history.revision());
    }

    private Reply environments(Request request) {
        NameListing found = files.environments(request.principal(), ReadLevel.of(request));
        return Reply.json(200, new EnvironmentList(found.revision(), found.names()))
                .revision(found.revision());
    }

    private Reply applications(Request request) {
        String environment = FileRequests.name("environment", request.path("env"));
        NameListing found = files.applications(request.principal(), environment, ReadLevel.of(request));
        return Reply.json(200, new ApplicationList(found.revision(), found.names()))
                .revision(found.revision());
    }

    private Reply diff(Request request) {
        ReleaseDiff found = files.difference(
                request.principal(),
                FileRequests.coordinate(request),
                request.queryLong("from", 0),
                request.queryLong("to", 0),
                ReadLevel.of(request));
        return Reply.json(
                        200,
                        FileJson.difference(
                                found,
                                request.queryLong("keysUpToLines", Long.MAX_VALUE),
                                request.queryLong("context", Long.MAX_VALUE)))
                .revision(found.revision());
    }

    public static String etag(Release release) {
        return "\"" + release.number() + "\"";
    }
}
