package dev.attune.facades.openfeature;

import static dev.attune.api.ApiValues.emptyToNull;
import static java.util.Objects.requireNonNullElse;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.flags.FlagPreviewRequest;
import dev.attune.api.flags.FlagPreviewResponse;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.memory.LargeWork;
import dev.attune.model.Bytes;
import dev.attune.model.flags.Bucketing;
import dev.attune.model.flags.CompiledFlags;
import dev.attune.model.flags.FlagEvaluation;
import dev.attune.services.files.FileRequests;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Evaluates a flag of the content in the request, with the evaluator that serves OpenFeature clients. Reads and stores nothing. */
public final class FlagPreviewRoutes implements Routes {
    @Override
    public void mount(RouteTable table) {
        table.add(Route.postAsync(
                        "/api/v1/flags/evaluate",
                        Permission.READ,
                        "previewFlag",
                        // Even a short rule can build large strings.
                        request -> CompletableFuture.supplyAsync(() -> evaluate(request), LargeWork::execute))
                .needs(Verb.READ)
                .accepts(FlagPreviewRequest.class)
                .returns(200, FlagPreviewResponse.class)
                .summary("Evaluates one flag of the given content for a user, and changes nothing."));
    }

    private static Reply evaluate(Request request) {
        FlagPreviewRequest body = request.json(FlagPreviewRequest.class);
        if (body.text() == null || body.flag() == null)
            throw FileRequests.invalid("text, flag: missing (expected: both)");
        Object context = Json.read(Bytes.utf8(requireNonNullElse(body.context(), "{}")), Object.class);
        if (!(context instanceof Map<?, ?>)) throw FileRequests.invalid("context: not a JSON object");
        Bucketing bucketing =
                FileRequests.checked(() -> Bucketing.parse(requireNonNullElse(body.bucketing(), "current")));
        FlagEvaluation result = FlagSet.parse(body.text(), bucketing, body.flag()::equals)
                .evaluate(body.flag(), CompiledFlags.asObject(context));
        if (!(result instanceof FlagEvaluation.Value found))
            throw FileRequests.invalid(((FlagEvaluation.Failure) result).details());
        Object value = found.value();
        return Reply.json(
                200,
                new FlagPreviewResponse(
                        found.reason(),
                        emptyToNull(found.variant()),
                        value == null ? null : Json.write(value).toUtf8()));
    }
}
