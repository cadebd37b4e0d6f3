package dev.attune.services.delivery.votes;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.events.ConfigEvent;
import dev.attune.api.events.DirectiveEvent;
import dev.attune.api.events.EndEvent;
import dev.attune.api.events.SessionEvent;
import dev.attune.api.instances.ParticipantReport;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.SseStream;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.files.FileRequests;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.SharedUpdate;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import dev.attune.services.instances.subscribe.routes.SseRoutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Lets a client take part in rollouts over plain HTTP. It receives updates and directives as server-sent events and
 * posts its reports to the same node. The participant is an instance for as long as its event stream is open.
 */
public final class ParticipantRoutes implements Routes {
    private static final String PATH = "/api/v1/envs/{env}/apps/{app}/participate";
    private static final int REPORT_BYTES_MAX = 256 << 10;

    private final SubscriptionService subscriptions;
    private final InstanceRegistry instances;
    private final Voters voters;
    private final Map<String, Participant> participants = new ConcurrentHashMap<>();

    private record Participant(String caller, InstanceSpec spec, InstanceRegistry.Entry entry, VoterConnection voter) {}

    public ParticipantRoutes(SubscriptionService subscriptions, InstanceRegistry instances, Voters voters) {
        this.subscriptions = subscriptions;
        this.instances = instances;
        this.voters = voters;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(
                FileRequests.asInstance(Route.getAsync(PATH, Permission.READ, "participate", this::open))
                        .query("files", "file names, separated by commas; all files when absent")
                        .needs(Verb.READ)
                        .streams(SessionEvent.class)
                        .streams(ConfigEvent.class)
                        .streams(DirectiveEvent.class)
                        .streams(EndEvent.class)
                        .summary(
                                "Server-sent events for an instance that votes in rollouts: session, config, change, directive."));
        table.add(Route.postAsync(PATH + "/{session}", Permission.READ, "reportAsParticipant", this::report)
                .body(REPORT_BYTES_MAX)
                .needs(Verb.READ)
                .accepts(ParticipantReport.class)
                .returns(204)
                .summary("Reports releases and responds to a directive. Send it to the node of the event stream."));
    }

    private CompletableFuture<Reply> open(Request request) {
        if (request.query("instance").isEmpty())
            throw FileRequests.invalid("instance: missing (expected: a stable id, for example the host name)");
        InstanceSpec spec = FileRequests.instance(request);
        Set<String> files = FileRequests.checked(() -> SseRoutes.files(request));
        Principal caller = request.principal();
        if (caller.isObserver(spec.environment(), spec.application()))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "This token only observes, so it cannot take part in rollouts.");
        var subscribe = subscriptions.subscribe(caller, new SubscriptionService.Criteria(spec, files, false, 0));
        return Reply.events(stream -> {
                    InstanceRegistry.Entry entry = instances.joined(caller, spec, files, true, request.address());
                    serve(
                            stream,
                            new Participant(caller.name(), spec, entry, new VoterConnection(entry, false)),
                            subscribe);
                })
                .now();
    }

    private void serve(
            SseStream stream,
            Participant participant,
            Function<SubscriptionSink, SubscriptionService.Subscription> subscribe) {
        String session = UUID.randomUUID().toString();
        participants.put(session, participant);
        stream.offer("", "session", Json.write(new SessionEvent(session)));
        SubscriptionService.Subscription subscription = participant.voter.start(
                subscribe, message -> send(stream, message), started -> voters.joined(participant.spec, started));
        stream.onRoom(subscription::resume);
        stream.onClose(() -> {
            participants.remove(session);
            subscription.close();
            participant.entry.left();
            participant.voter.findSeat().ifPresent(Voters.Seat::left);
        });
        // The stream may have refused a message before onRoom was set.
        subscription.resume();
    }

    private static boolean send(SseStream stream, SubscriptionMessage message) {
        if (message instanceof SubscriptionMessage.Directed directed) {
            Directive directive = directed.directive();
            SharedUpdate update = directed.update();
            ConfigEvent json = update == null ? null : SseRoutes.toEvent(update);
            return stream.offer(
                    "",
                    "directive",
                    Json.write(
                            new DirectiveEvent(directive.kind().name(), directive.rollout(), directive.step(), json)));
        }
        return SseRoutes.send(stream, message);
    }

    private CompletableFuture<Reply> report(Request request) {
        ParticipantReport report = request.json(ParticipantReport.class);
        List<ClientFrame.FileState> states = ParticipantReportReader.readStates(report);
        Optional<Answer> answer = ParticipantReportReader.readAnswer(report, states);
        Participant participant = participants.get(request.path("session"));
        if (participant == null
                || !participant.caller.equals(request.principal().name())
                || !participant.spec.environment().equals(request.path("env"))
                || !participant.spec.application().equals(request.path("app")))
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "session: not open on this node for this token. Open the event stream again and post to the same node.");
        if (!states.isEmpty()) participant.voter.report(states, List.of());
        if (answer.isPresent() && !participant.voter.offer(answer.get()))
            throw new AttuneException(
                    ErrorCode.OVERLOADED,
                    "Too many responses of this instance are waiting, and this node's memory for rollouts is in use.");
        return Reply.empty(204).now();
    }
}
