package dev.attune.workflows.timeline;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.overview.TimelinePage;
import dev.attune.api.tuning.KeyTimeline;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.tuning.policy.Action;

/** The HTTP routes for the timelines of an application and of a key. */
public final class TimelineRoutes implements Routes {
    private static final int PAGE_MAX = 500;
    private static final int KEY_PAGE_MAX = 1_000;

    private final TimelineService timeline;
    private final KeyTimelineService keys;

    public TimelineRoutes(TimelineService timeline, KeyTimelineService keys) {
        this.timeline = timeline;
        this.keys = keys;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/envs/{env}/apps/{app}/timeline", Permission.READ, "timeline", this::timeline)
                .needs(Verb.READ)
                .query("before", "only what happened before this time; from the page before")
                .query("limit", "about how many entries, 1 to 500; 50 when absent")
                .returns(200, TimelinePage.class)
                .summary("What happened to the files of an application, newest first: releases with the keys that they"
                        + " changed and the rollout, change or decision that brought them; deletions; decisions of policies that made"
                        + " none; rollouts that are in progress or went back."));
        table.add(Route.get(
                        "/api/v1/envs/{env}/apps/{app}/tune/timeline",
                        Permission.READ,
                        "keyTimeline",
                        this::keyTimeline)
                .needs(Verb.READ)
                .query("key", "the key")
                .query("file", "the file that holds it; application.yaml when absent")
                .query("cluster", "cluster of the file; default when absent")
                .query("limit", "most entries; 100 when absent")
                .returns(200, KeyTimeline.class)
                .summary("What a key was over time, by whom and why: releases by people, and decisions of policies."));
    }

    private Reply timeline(Request request) {
        return Reply.json(
                200,
                timeline.of(
                        request.principal(),
                        FileRequests.name("environment", request.path("env")),
                        FileRequests.name("application", request.path("app")),
                        request.queryTime("before", Long.MAX_VALUE),
                        (int) Math.max(1, Math.min(request.queryLong("limit", 50), PAGE_MAX)),
                        request.responseMemory()));
    }

    private Reply keyTimeline(Request request) {
        String key = request.query("key").orElse("");
        if (key.isEmpty()) throw FileRequests.invalid("key: empty (expected: a key)");
        int limit = (int) Math.min(KEY_PAGE_MAX, request.queryLong("limit", 100));
        Coordinate file = FileRequests.checked(() -> new Coordinate(
                request.path("env"),
                request.path("app"),
                request.query("cluster").orElse(Coordinate.DEFAULT_CLUSTER),
                request.query("file").orElse(Action.USUAL_FILE)));
        return Reply.json(200, keys.of(request.principal(), file, key, limit));
    }
}
