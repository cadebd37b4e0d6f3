package dev.attune.facades.nacos;

import dev.attune.config.release.Pointer;
import dev.attune.facades.ReleaseMessage;
import dev.attune.facades.nacos.NacosRouter.HttpCall;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.read.ReleasePage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The history of a configuration. An entry is a release, and its id is the release number. A deleted file has one more entry.
 * As in Nacos, the entry of an update or deletion holds the content before it, so publishing that content is a rollback.
 */
final class NacosHistoryRoutes {
    private static final int PAGE_SIZE_DEFAULT = 100;
    private static final int PAGE_SIZE_MAX = 500;
    // The id of a deletion is this plus the newest release number, so that no later release gets the same id.
    private static final int DELETION_IDS = 1_000_000_000;

    private final FileService files;
    private final Configs configs;

    NacosHistoryRoutes(FileService files, Configs configs) {
        this.files = files;
        this.configs = configs;
    }

    void mount(NacosRouter router) {
        router.get(
                NacosApi.V1,
                "/v1/cs/history",
                "nacosHistory",
                call -> call.parameters().get("nid").isEmpty() ? list(call) : getEntry(call));
        router.get(NacosApi.V2, "/v2/cs/history/list", "nacosHistory", this::list);
        router.get(NacosApi.V2, "/v2/cs/history", "nacosHistoryEntry", this::getEntry);
        router.get(NacosApi.V3, "/v3/admin/cs/history/list", "nacosHistory", this::list);
        router.get(NacosApi.V3, "/v3/admin/cs/history", "nacosHistoryEntry", this::getEntry);
    }

    private Reply getEntry(HttpCall call) {
        call.parameters().require("nid");
        int id = call.parameters().number("nid", 1);
        Coordinate file = configs.locate(call.caller(), call.parameters().key(), ReadLevel.LINEARIZABLE);
        ObjectNode objectNode =
                id > DELETION_IDS ? readDeletion(call, file, id - DELETION_IDS) : readRelease(call, file, id);
        return call.api().respond(objectNode);
    }

    private ObjectNode readRelease(HttpCall call, Coordinate file, long number) {
        ReleasePage<Release> page =
                files.history(call.caller(), file, number + 1, 1, ReadLevel.LINEARIZABLE, each -> each);
        Release release = page.releases().stream()
                .filter(each -> each.number() == number)
                .findFirst()
                .orElseThrow(NacosHistoryRoutes::noSuchEntry);
        boolean replaces = release.parent() > 0 && !page.gray().contains(number);
        return putContent(
                call, file, replaces ? release.parent() : number, putPublishType(toJson(call, release), page));
    }

    private ObjectNode readDeletion(HttpCall call, Coordinate file, long latest) {
        FileView view = files.read(call.caller(), file, latest, ReadLevel.LINEARIZABLE);
        Pointer pointer = view.pointer();
        if (!isDeletion(pointer) || pointer.latest() != latest) throw noSuchEntry();
        return putContent(call, file, findLastCurrent(call, file, latest + 1), toJson(call, pointer));
    }

    /** A file that a rollout is creating has no current release either. */
    private static boolean isDeletion(Pointer pointer) {
        return pointer.isDeleted() && pointer.served().isEmpty();
    }

    /** Skips canary releases and aborted rollouts. A promotion can make an older release current again. */
    private long findLastCurrent(HttpCall call, Coordinate file, long before) {
        if (before == 0) throw noSuchEntry();
        ReleasePage<Long> page = files.history(
                call.caller(), file, before, FileService.PAGE_MAX, ReadLevel.LINEARIZABLE, Release::number);
        return page.outcomes().entrySet().stream()
                .filter(each -> each.getValue().wasCurrent())
                .max(Map.Entry.<Long, ReleaseOutcome>comparingByValue(
                                Comparator.comparingLong(ReleaseOutcome::timeMillis))
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(each -> each.getKey())
                .orElseGet(() -> findLastCurrent(call, file, page.before()));
    }

    private static AttuneException noSuchEntry() {
        return new AttuneException(ErrorCode.NOT_FOUND, "There is no history entry with this nid.");
    }

    private ObjectNode putContent(HttpCall call, Coordinate file, long number, ObjectNode entry) {
        FileView view = files.read(call.caller(), file, number, ReadLevel.LINEARIZABLE);
        String content = TextFile.shown(view.release().text());
        return entry.put("content", content).put("md5", NacosConfig.md5(content));
    }

    private Reply list(HttpCall call) {
        int number = call.parameters().number("pageNo", 1);
        // Nacos also reduces a page size that is too large.
        int size = Math.min(call.parameters().number("pageSize", PAGE_SIZE_DEFAULT), PAGE_SIZE_MAX);
        Coordinate file = configs.locate(call.caller(), call.parameters().key(), ReadLevel.LINEARIZABLE);
        Optional<NacosPage> page = Configs.found(() -> readPage(call, file, readPointer(call, file), number, size));
        return call.api().respond(page.orElseGet(() -> NacosPage.of(0, number, size, List.of())));
    }

    private Pointer readPointer(HttpCall call, Coordinate file) {
        ReleasePage<Long> newest = files.history(call.caller(), file, 0, 1, ReadLevel.LINEARIZABLE, Release::number);
        FileView fileView =
                files.read(call.caller(), file, newest.releases().get(0), ReadLevel.atLeast(newest.revision()));
        return fileView.pointer();
    }

    private NacosPage readPage(HttpCall call, Coordinate file, Pointer pointer, int number, int size) {
        // Releases are numbered without gaps, so the newest number is their count.
        long count = pointer.latest() + (isDeletion(pointer) ? 1 : 0);
        long newest = count - (long) (number - 1) * size;
        List<ObjectNode> entries = new ArrayList<>();
        if (newest > pointer.latest()) entries.add(toJson(call, pointer));
        List<ObjectNode> all =
                addReleases(call, file, Math.min(newest, pointer.latest()) + 1, size - entries.size(), entries);
        return NacosPage.of(count, number, size, all);
    }

    private List<ObjectNode> addReleases(
            HttpCall call, Coordinate file, long before, int count, List<ObjectNode> entries) {
        if (before <= 1 || count == 0) return entries;
        int limit = Math.min(count, FileService.PAGE_MAX);
        ReleasePage<ObjectNode> page =
                files.history(call.caller(), file, before, limit, ReadLevel.LINEARIZABLE, each -> toJson(call, each));
        page.releases().forEach(each -> entries.add(putPublishType(each, page)));
        return addReleases(call, file, page.before(), count - limit, entries);
    }

    private static ObjectNode putPublishType(ObjectNode entry, ReleasePage<?> page) {
        return page.gray().contains(entry.path("id").asLong(0)) ? entry.put("publishType", "gray") : entry;
    }

    private static ObjectNode toJson(HttpCall call, Release release) {
        String user = ReleaseMessage.parse(release.message()).operatorOr(release.author());
        return toJson(call, release.number(), release.parent() == 0 ? "I" : "U", user, release.timeMillis())
                .put("md5", release.md5());
    }

    private static ObjectNode toJson(HttpCall call, Pointer deleted) {
        return toJson(call, DELETION_IDS + deleted.latest(), "D", deleted.author(), deleted.timeMillis());
    }

    private static ObjectNode toJson(HttpCall call, long id, String operation, String user, long timeMillis) {
        boolean v3 = call.api() == NacosApi.V3;
        return call.parameters()
                .key()
                .putNames(call.api(), Json.object().put("id", Long.toString(id)))
                .put("srcUser", user)
                .put("opType", operation)
                .put("publishType", "formal")
                .put(v3 ? "createTime" : "createdTime", timeMillis)
                .put(v3 ? "modifyTime" : "lastModifiedTime", timeMillis);
    }
}
