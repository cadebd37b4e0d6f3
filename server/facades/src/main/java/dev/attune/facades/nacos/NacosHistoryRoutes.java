package dev.attune.facades.nacos;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.centre.files.FileService;
import dev.attune.centre.files.ReleasePage;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.facades.nacos.NacosRouter.HttpCall;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.text.TextFile;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The history of a configuration. An entry is a release, and its id is the release number. */
final class NacosHistoryRoutes {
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

    private CompletableFuture<Reply> getEntry(HttpCall call) {
        call.parameters().require("nid");
        int number = call.parameters().number("nid", 1);
        return configs.locate(call.caller(), call.parameters().key(), ReadLevel.LINEARIZABLE)
                .thenCompose(file -> files.read(call.caller(), file, number, ReadLevel.LINEARIZABLE)
                        .thenCompose(view -> files.history(
                                        call.caller(),
                                        file,
                                        number + 1L,
                                        1,
                                        ReadLevel.atLeast(view.revision()),
                                        Release::number)
                                .thenApply(page -> putPublishType(toJson(call, view.release()), page)
                                        .put(
                                                "content",
                                                TextFile.shown(view.release().text())))))
                .thenApply(call.api()::respond);
    }

    private CompletableFuture<Reply> list(HttpCall call) {
        int number = call.parameters().number("pageNo", 1);
        // Nacos also reduces a page size that is too large.
        int size = Math.min(call.parameters().number("pageSize", FileService.PAGE_MAX), FileService.PAGE_MAX);
        return configs.locate(call.caller(), call.parameters().key(), ReadLevel.LINEARIZABLE)
                .thenCompose(file -> readPage(call, file, number, size))
                .thenApply(call.api()::respond);
    }

    private CompletableFuture<NacosPage> readPage(HttpCall call, Coordinate file, int number, int size) {
        return Configs.found(() -> files.history(call.caller(), file, 0, 1, ReadLevel.LINEARIZABLE, Release::number))
                .thenCompose(newest -> {
                    // Releases are numbered without gaps, so the newest number is their count.
                    long count = newest.map(each -> each.releases().get(0)).orElse(0L);
                    long before = count - (long) (number - 1) * size + 1;
                    if (before <= 1)
                        return CompletableFuture.completedFuture(NacosPage.of(count, number, size, List.of()));
                    return files.history(
                                    call.caller(),
                                    file,
                                    before,
                                    size,
                                    ReadLevel.LINEARIZABLE,
                                    each -> toJson(call, each))
                            .thenApply(found -> NacosPage.of(
                                    count,
                                    number,
                                    size,
                                    found.releases().stream()
                                            .map(each -> putPublishType(each, found))
                                            .toList()));
                });
    }

    private static ObjectNode putPublishType(ObjectNode entry, ReleasePage<?> page) {
        return entry.put("publishType", page.gray().contains(entry.path("id").asLong()) ? "gray" : "formal");
    }

    private static ObjectNode toJson(HttpCall call, Release release) {
        boolean v3 = call.api() == NacosApi.V3;
        return call.parameters()
                .key()
                .putNames(call.api(), Json.object().put("id", Long.toString(release.number())))
                .put("md5", release.md5())
                .put("srcUser", release.author())
                .put("opType", release.parent() == 0 ? "I" : "U")
                .put(v3 ? "createTime" : "createdTime", release.timeMillis())
                .put(v3 ? "modifyTime" : "lastModifiedTime", release.timeMillis());
    }
}
