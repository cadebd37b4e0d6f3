package dev.attune.services.write.publish;

import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.time;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.files.CheckResponse;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.instance.FleetView;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.read.FileService;
import dev.attune.services.instances.InstanceService;
import dev.attune.services.write.effect.CheckResult;
import dev.attune.services.write.effect.MissedVersion;
import java.time.Clock;
import java.util.Base64;
import java.util.List;

/** The HTTP route for a dry run of a release: what it would change, and which instances it would reach. */
public final class CheckRoutes implements Routes {
    private final PublishService publisher;
    private final InstanceService fleet;
    private final Clock clock;

    public CheckRoutes(PublishService publisher, InstanceService fleet, Clock clock) {
        this.publisher = publisher;
        this.fleet = fleet;
        this.clock = clock;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post(FileRequests.FILE + "/check", Permission.PUBLISH, "checkFile", this::check)
                .body(FileService.TEXT_BYTES_MAX)
                .needs(Verb.EDIT)
                .query("cluster", "cluster of the file; default when absent")
                .query("base", "number of the release that the text was made from; the current one when absent")
                .query("missed", "true to list the overlays and canary rules that would keep other values")
                .accepts("application/octet-stream")
                .returns(200, CheckResponse.class)
                .summary("Says what releasing the body would do and changes nothing: whether it is valid, the keys that"
                        + " would change, what others changed since the base, whom it reaches and what holds it up."));
    }

    private Reply check(Request request) {
        Coordinate file = FileRequests.coordinate(request);
        CheckResult checked = publisher.check(request.principal(), file, request.body(), request.queryLong("base", 0));
        FleetView<Integer> reached = fleet.countTouched(request.principal(), file);
        List<MissedVersion> missed =
                request.queryFlag("missed") && checked.problem().isEmpty()
                        ? publisher.previewMissed(request.principal(), file, request.body())
                        : List.of();
        return Reply.json(200, toResponse(checked, reached.value() + reached.unknown(), missed));
    }

    private CheckResponse toResponse(CheckResult checked, int instances, List<MissedVersion> missed) {
        return new CheckResponse(
                new CheckResponse.Summary(
                        checked.problem().isEmpty(),
                        checked.current(),
                        checked.rules().approvals(),
                        checked.problem().map(CheckRoutes::toViolation).orElse(null)),
                FileJson.changedKeys(checked.keys()),
                FileJson.changedKeys(checked.overwrites()),
                List.copyOf(checked.unresolved()),
                checked.rules()
                        .freeze(clock.millis())
                        .map(freeze -> new CheckResponse.Freeze(time(freeze.toMillis()), freeze.reason()))
                        .orElse(null),
                checked.policy().map(CheckRoutes::toPolicy).orElse(null),
                positiveOrNull(checked.rollout()),
                instances,
                missed.isEmpty()
                        ? null
                        : missed.stream().map(CheckRoutes::toMissed).toList());
    }

    private static CheckResponse.Missed toMissed(MissedVersion version) {
        Bytes edited = version.edited();
        return new CheckResponse.Missed(
                version.describe(),
                version.file().cluster(),
                version.release(),
                edited == null ? null : Base64.getEncoder().encodeToString(edited.toArray()));
    }

    private static CheckResponse.Violation toViolation(AttuneException problem) {
        String detail = String.valueOf(problem.getMessage());
        return problem instanceof InvalidDocumentException placed && placed.line() > 0
                ? new CheckResponse.Violation(detail, placed.line(), placed.column())
                : new CheckResponse.Violation(detail, null, null);
    }

    private static CheckResponse.Policy toPolicy(PolicyRollout policy) {
        var stages = policy.strategy().stages().stream()
                .map(each -> new CheckResponse.Stage(
                        positiveOrNull(each.count()), each.count() > 0 ? null : each.basisPoints() / 100.0))
                .toList();
        return new CheckResponse.Policy(policy.policy(), policy.key(), stages);
    }
}
