package dev.attune.services.write.publish;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.files.GrayRuleList;
import dev.attune.api.files.GrayRuleRequest;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.CanaryRuleReader;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.write.record.DeliveryStatus;
import java.util.List;

/**
 * The HTTP routes for canary (gray) rules, which serve another release to some instances until they are promoted or
 * dropped.
 */
public final class CanaryRoutes implements Routes {
    private static final String RULES = FileRequests.FILE + "/gray";
    static final String RULE = RULES + "/{rule}";

    private final CanaryService canaries;
    private final FileService files;

    public CanaryRoutes(CanaryService canaries, FileService files) {
        this.canaries = canaries;
        this.files = files;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(FileRequests.onFile(Route.get(RULES, Permission.READ, "listGrayRules", this::list))
                .query("consistency", "linearizable (default) or stale")
                .query("minRevision", "oldest revision that will do")
                .needs(Verb.READ)
                .returns(200, GrayRuleList.class)
                .headers(ApiHeader.REVISION)
                .headers(ApiHeader.ETAG)
                .summary("The canary rules of a file, in evaluation order."));
        table.add(
                WriteRequests.publishing(
                                WriteRequests.delivering(Route.put(RULE, Permission.PUBLISH, "putGrayRule", this::put)))
                        .needs(Verb.EDIT, Verb.RELEASE)
                        .accepts(GrayRuleRequest.class)
                        .returns(204)
                        .summary(
                                "Creates or replaces a rule. Without text, only its audience changes, and the response has no body."));
        table.add(WriteRequests.withReason(
                        WriteRequests.delivering(Route.delete(RULE, Permission.PUBLISH, "dropGrayRule", this::drop)))
                .needs(Verb.RELEASE)
                .returns(204)
                .returns(202)
                .summary("Ends the rule; its instances get what the others get."));
        table.add(WriteRequests.withReason(DeliveryStatus.declareOn(
                        Route.post(RULE + "/promote", Permission.PUBLISH, "promoteGrayRule", this::promote)))
                .query(
                        "force",
                        "true to do it without a vote, and even if that undoes a newer release that all others have")
                .needs(Verb.RELEASE)
                .returns(204)
                .returns(202)
                .summary("Gives the rule's release to all instances and ends the rule."));
    }

    private Reply list(Request request) {
        FileView view = files.read(request.principal(), FileRequests.coordinate(request), ReadLevel.of(request));
        var rules = view.pointer().gray().stream().map(CanaryRoutes::toEntry).toList();
        return Reply.json(200, new GrayRuleList(view.pointer().stable(), rules))
                .revision(view.revision())
                .tag(CanaryService.tagOf(view.pointer()));
    }

    private static GrayRuleList.Entry toEntry(GrayRule rule) {
        Audience audience = rule.audience();
        return new GrayRuleList.Entry(
                rule.name(),
                rule.release(),
                List.copyOf(audience.applications()),
                audience.addresses(),
                audience.labels(),
                audience.basisPoints() / 100.0);
    }

    private Reply put(Request request) {
        Coordinate file = FileRequests.coordinate(request);
        GrayRuleRequest body = request.json(GrayRuleRequest.class);
        GrayDraft rule = CanaryRuleReader.read(request.path("rule"), body);
        WriteOptions by = WriteRequests.readWithStrategy(request, files);
        Bytes text = FileRequests.decodeContent(body.text(), body.base64());
        if (text == null) return toReply(canaries.setAudience(request.principal(), file, rule, by));
        return PublishRoutes.published(canaries.put(request.principal(), file, rule, text, by));
    }

    private Reply drop(Request request) {
        WriteOptions edit = WriteRequests.readWithStrategy(request, files);
        return toReply(
                canaries.drop(request.principal(), FileRequests.coordinate(request), request.path("rule"), edit));
    }

    private Reply promote(Request request) {
        boolean force = FileRequests.force(request);
        WriteOptions edit = WriteRequests.readOptions(request, files);
        return toReply(canaries.release(
                request.principal(), FileRequests.coordinate(request), request.path("rule"), force, edit));
    }

    private static Reply toReply(DeliveryStatus status) {
        return status.addTo(Reply.empty(status.toHttpStatus(204)).revision(status.revision()));
    }
}
