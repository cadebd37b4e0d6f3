package dev.attune.workflows.timeline;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.time;
import static dev.attune.api.ApiValues.timeOrNull;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.overview.TimelinePage;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileJson;
import dev.attune.services.files.FileRequests;

/** The HTTP route for an application's timeline. */
public final class TimelineRoutes implements Routes {
    private static final int PAGE_MAX = 500;

    private final TimelineService timeline;

    public TimelineRoutes(TimelineService timeline) {
        this.timeline = timeline;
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
    }

    private Reply timeline(Request request) {
        int limit = (int) Math.max(1, Math.min(request.queryLong("limit", 50), PAGE_MAX));
        TimelineService.Page page = timeline.of(
                request.principal(),
                FileRequests.name("environment", request.path("env")),
                FileRequests.name("application", request.path("app")),
                request.queryTime("before", Long.MAX_VALUE),
                limit,
                request.responseMemory());
        return Reply.json(
                200,
                new TimelinePage(
                        page.entries().stream().map(TimelineRoutes::toEntry).toList(),
                        timeOrNull(page.beforeMillis())));
    }

    private static TimelinePage.Entry toEntry(TimelineEntry entry) {
        TimelineEntry.Origin by = entry.by();
        return new TimelinePage.Entry(
                time(entry.atMillis()),
                entry.file().cluster(),
                entry.file().file(),
                entry.what(),
                entry.author(),
                entry.text(),
                positiveOrNull(entry.number()),
                entry.number() > 0 ? entry.outcome() : null,
                FileJson.changedKeys(entry.keys()),
                new TimelinePage.Origin(
                        positiveOrNull(by.rollout()),
                        emptyToNull(by.change()),
                        by.decision() > 0 ? by.policy() : null,
                        positiveOrNull(by.decision()),
                        timeOrNull(by.canaryMillis()),
                        by.emergency() ? true : null));
    }
}
