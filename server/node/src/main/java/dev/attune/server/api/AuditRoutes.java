package dev.attune.server.api;

import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.time;
import static dev.attune.api.ApiValues.timeOrNull;
import static java.util.Objects.requireNonNullElse;

import dev.attune.access.Permission;
import dev.attune.api.audit.AuditPage;
import dev.attune.api.audit.AuditSettingsRequest;
import dev.attune.api.audit.AuditSettingsResponse;
import dev.attune.api.audit.AuditVerification;
import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditSettings;
import dev.attune.http.ApiHeader;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.EditedValue;

/** The audit records over HTTP, for administrators. */
public final class AuditRoutes implements Routes {
    private final AuditTrail trail;

    public AuditRoutes(AuditTrail trail) {
        this.trail = trail;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/audit", Permission.ADMIN, "listAudit", this::list)
                .query("who", "text in the name of who did it, whatever its case")
                .query("action", "text in the action, as in secret.read; commas separate alternatives")
                .query("target", "text in what it was done to, as in prod/orders; a file needs no overlay")
                .query(
                        "text",
                        "words that are all in its target or detail, such as a key or a setting; a|b finds either")
                .query("from", "only from this time on, as in 2026-12-24T18:00:00Z")
                .query("to", "only before this time")
                .query("before", "only records with smaller numbers; from the page before")
                .query("limit", "most records of the page, 1 to 500; 50 when absent")
                .returns(200, AuditPage.class)
                .summary("Who changed what, newest first."));
        table.add(Route.get("/api/v1/audit/verify", Permission.ADMIN, "verifyAudit", this::verify)
                .returns(200, AuditVerification.class)
                .summary("Checks the chain of hashes over every record."));
        table.add(Route.get("/api/v1/audit/settings", Permission.ADMIN, "getAuditSettings", this::settings)
                .returns(200, AuditSettingsResponse.class)
                .headers(ApiHeader.ETAG)
                .summary("What is recorded besides what always is."));
        table.add(Preconditions.declareOn(
                        Route.put("/api/v1/audit/settings", Permission.ADMIN, "putAuditSettings", this::putSettings))
                .accepts(AuditSettingsRequest.class)
                .returns(200, AuditSettingsResponse.class)
                .headers(ApiHeader.ETAG)
                .summary("Changes the audit settings. Absent fields keep their values."));
    }

    private Reply list(Request request) {
        int limit = (int) Math.max(1, Math.min(request.queryLong("limit", 50), 500));
        AuditTrail.Criteria criteria = new AuditTrail.Criteria(
                request.query("who").orElse(""),
                request.query("action").orElse(""),
                request.query("target").orElse(""),
                AuditTrail.Criteria.splitWords(request.query("text").orElse("")),
                request.queryTime("from", 0),
                request.queryTime("to", Long.MAX_VALUE));
        AuditTrail.Page page = trail.list(request.principal(), criteria, request.queryLong("before", 0), limit);
        return Reply.json(
                200,
                new AuditPage(
                        page.links().stream().map(AuditRoutes::toEntry).toList(),
                        positiveOrNull(page.before()),
                        timeOrNull(page.retainedSinceMillis())));
    }

    private Reply settings(Request request) {
        return toReply(trail.settings(request.principal()));
    }

    private static Reply toReply(AuditSettings now) {
        return Reply.json(200, new AuditSettingsResponse(now.keys(), now.keepRecords(), now.secretReads()))
                .tag(EditedValue.tagOf(now));
    }

    private Reply putSettings(Request request) {
        AuditSettingsRequest wanted = request.json(AuditSettingsRequest.class);
        return toReply(trail.update(request.principal(), now -> merge(now, wanted)));
    }

    private static AuditSettings merge(AuditSettings now, AuditSettingsRequest wanted) {
        boolean keys = requireNonNullElse(wanted.keys(), now.keys());
        boolean needsLimit = keys && !now.keys() && now.keepRecords() == 0;
        return new AuditSettings(
                keys,
                requireNonNullElse(wanted.keepRecords(), needsLimit ? AuditSettings.KEEP_WITH_KEYS : now.keepRecords()),
                requireNonNullElse(wanted.secretReads(), now.secretReads()));
    }

    private static AuditPage.Entry toEntry(AuditLink link) {
        AuditRecord record = link.record();
        return new AuditPage.Entry(
                link.number(),
                link.revision(),
                time(record.timeMillis()),
                record.who(),
                record.action(),
                record.target(),
                record.detail(),
                link.hash());
    }

    private Reply verify(Request request) {
        AuditTrail.Verdict verdict = trail.verify(request.principal());
        return Reply.json(
                200,
                new AuditVerification(verdict.problem().isEmpty(), verdict.links(), verdict.head(), verdict.problem()));
    }
}
