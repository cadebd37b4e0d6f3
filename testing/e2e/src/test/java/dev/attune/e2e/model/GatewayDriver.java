package dev.attune.e2e.model;

import dev.attune.http.Json;
import dev.attune.model.config.Release;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Delivers one file of a gateway through {@code apply} or {@code promote}, and reads what its instances get. */
final class GatewayDriver {
    private final InMemoryNode node;
    private final SourceFolder source;
    final boolean promotes;
    /** Whether a run of the source replaces what an operator has set. */
    boolean overwritesEdits;

    private final Set<String> files = new TreeSet<>();
    /** The files whose next promotion selects all keys. */
    final Set<String> overwritten = new TreeSet<>();

    GatewayDriver(InMemoryNode node, SourceFolder source, boolean promotes) {
        this.node = node;
        this.source = source;
        this.promotes = promotes;
        // The instances report these files.
        for (App app : App.values())
            node.send("ann", "PUT", "/apps/" + app + "/files/" + app.file, Content.FIRST.format(app, "1"))
                    .requireSuccess();
        node.reportInstances();
    }

    /** Makes this the only file of the source, and runs the pipeline. */
    Response deliver(String file, String text, Set<Flag> flags) throws IOException, InterruptedException {
        node.millis.addAndGet(1_000);
        files.add(file);
        if (!promotes) return source.applyOnly("shop/default/" + file, text, flags, overwritesEdits);
        for (String each : files)
            node.call(
                    "pipeline",
                    each.equals(file) ? "PUT" : "DELETE",
                    URI.create("/api/v1/envs/staging" + pathOf(each)),
                    (each.equals(file) ? text : "").getBytes(StandardCharsets.UTF_8));
        Map<String, Object> request = new HashMap<>(Map.of("from", "staging"));
        if (overwritten.remove(file)) request.putAll(Map.of("application", "shop", "file", file, "keys", List.of("*")));
        if (flags.contains(Flag.OVERRULE)) request.put("undoEmergency", List.of("*"));
        if (flags.contains(Flag.STAGED))
            request.put(
                    "rollout",
                    Map.of(
                            "strategy",
                            "progressive",
                            "guards",
                            "guards: [default]",
                            "stages",
                            List.of(Map.of("count", 1, "seconds", ProductDriver.STAGE_SECONDS))));
        return node.send("pipeline", "POST", "/promote", Json.write(request).toUtf8());
    }

    static String pathOf(String file) {
        return "/apps/shop/files/" + file;
    }

    /** Returns the releases of a file that the instances get. */
    List<Release> readServed(String file) {
        return Stream.of(Instance.values())
                .filter(each -> each.app == App.SHOP)
                .flatMap(each -> node.findServed(each, file).stream())
                .toList();
    }

    /** Returns the texts that the instances get, under every name that the file has had. */
    List<String> readAllTexts() {
        return files.stream()
                .flatMap(each -> readServed(each).stream())
                .map(each -> each.text().toUtf8())
                .toList();
    }
}
