package dev.attune.autopilot.tuning.api;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.tuning.BacktestResponse;
import dev.attune.api.tuning.DecisionActionResponse;
import dev.attune.api.tuning.DecisionExplanation;
import dev.attune.api.tuning.DecisionList;
import dev.attune.api.tuning.OverrideInfo;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.api.tuning.PolicyList;
import dev.attune.autopilot.tuning.service.BacktestService;
import dev.attune.autopilot.tuning.service.DecisionService;
import dev.attune.autopilot.tuning.service.OverrideService;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.config.format.Documents;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestMemory;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.tuning.policy.PolicyReader;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The REST routes for policies and their decisions. */
public final class TuneRoutes implements Routes {
    private static final String ENVIRONMENT = "/api/v1/envs/{env}/tune";
    private static final String APPLICATION = "/api/v1/envs/{env}/apps/{app}/tune";
    private static final String POLICY = APPLICATION + "/policies/{policy}";
    private static final String DECISION = POLICY + "/decisions/{decision}";
    private static final int PAGE_MAX = 1_000;
    // A compiled policy takes about this multiple of its text.
    private static final int COMPILED_WEIGHT = 60;
    private static final long DAY_SECONDS = 86_400;

    private final PolicyQueryService views;
    private final DecisionService decisions;
    private final OverrideService overrides;
    private final BacktestService backtests;
    private final Clock clock;

    public TuneRoutes(
            PolicyQueryService views,
            DecisionService decisions,
            OverrideService overrides,
            BacktestService backtests,
            Clock clock) {
        this.views = views;
        this.decisions = decisions;
        this.overrides = overrides;
        this.backtests = backtests;
        this.clock = clock;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(
                Route.get(ENVIRONMENT, Permission.READ, "listPolicies", this::list)
                        .needs(Verb.READ)
                        .returns(200, PolicyList.class)
                        .summary(
                                "The tuning policies of an environment: what each may do, its key and value, and its last decision."));
        table.add(Route.get(POLICY, Permission.READ, "getPolicy", request -> {
                    PolicyContext one = views.one(request.principal(), policy(request));
                    return Reply.json(200, TuneJson.policy(one.app(), one.policy(), clock.millis()));
                })
                .needs(Verb.READ)
                .returns(200, PolicyInfo.class)
                .summary("One policy, as in the list."));
        table.add(Route.get(POLICY + "/decisions", Permission.READ, "listDecisions", this::decisions)
                .needs(Verb.READ)
                .query("limit", "most decisions; 50 when absent")
                .query("before", "only those with smaller numbers")
                .query("all", "also those that wanted nothing")
                .query("fold", "list repeated decisions once, with repeats and since")
                .returns(200, DecisionList.class)
                .summary("What a policy decided, newest first, each in a sentence."));
        table.add(
                Route.get(DECISION, Permission.READ, "explainDecision", this::explain)
                        .needs(Verb.READ)
                        .returns(200, DecisionExplanation.class)
                        .summary(
                                "One decision with all that it rests on, what became of it, and whether it replays to the bit."));
        steps(table);
    }

    private void steps(RouteTable table) {
        step(
                table,
                "approve",
                Verb.APPROVE,
                "Agrees to a change that a policy asks for; it is made at once.",
                this::approve);
        step(table, "reject", Verb.APPROVE, "Declines it; the value is blocked for a while.", this::reject);
        step(table, "revert", Verb.ROLLBACK, "Undoes a policy's change, and blocks the value.", this::revert);
        table.add(Route.post(POLICY + "/pause", Permission.PUBLISH, "pausePolicy", this::pause)
                .needs(Verb.RELEASE)
                .query("seconds", "for how long; until it is resumed when absent")
                .query("message", "why, in your words")
                .returns(200, OverrideInfo.class)
                .summary("Holds a policy."));
        table.add(Route.post(POLICY + "/resume", Permission.PUBLISH, "resumePolicy", request -> {
                    overrides.resume(request.principal(), policy(request));
                    return Reply.empty(204);
                })
                .needs(Verb.RELEASE)
                .returns(204)
                .summary("Lets a policy go on, and trusts it again when it was tripped."));

        table.add(
                Route.post(APPLICATION + "/backtest", Permission.READ, "backtestPolicies", this::backtest)
                        .needs(Verb.READ)
                        .body(PolicyReader.LENGTH_MAX * 4)
                        .query("cluster", "cluster of the key's file; default when absent")
                        .query("seconds", "how far back; an hour when absent, a day at most")
                        .accepts("text/plain")
                        .returns(200, BacktestResponse.class)
                        .summary(
                                "What the policies of the body, as text, would have done with what was measured; nothing is changed."));
    }

    private static void step(
            RouteTable table,
            String word,
            Verb verb,
            String summary,
            Function<Request, DecisionActionResponse> action) {
        table.add(Route.post(
                        DECISION + "/" + word,
                        Permission.PUBLISH,
                        word + "Decision",
                        request -> Reply.json(200, action.apply(request)))
                .needs(verb)
                .query("message", "why, in your words")
                .returns(200, DecisionActionResponse.class)
                .headers(ApiHeader.WRITE)
                .summary(summary));
    }

    private DecisionActionResponse approve(Request request) {
        PolicyId id = policy(request);
        long number = number(request);
        DecisionService.Approved done = decisions.approve(request.principal(), id, number);
        return new DecisionActionResponse(
                id.name(),
                number,
                done.approvals(),
                done.needed(),
                done.effect().release(),
                done.effect().rollout());
    }

    private DecisionActionResponse reject(Request request) {
        PolicyId id = policy(request);
        long number = number(request);
        decisions.reject(request.principal(), id, number, message(request));
        return new DecisionActionResponse(id.name(), number, null, null, null, null);
    }

    private DecisionActionResponse revert(Request request) {
        PolicyId id = policy(request);
        long number = number(request);
        long release = decisions.revert(request.principal(), id, number, message(request));
        return new DecisionActionResponse(id.name(), number, null, null, release, null);
    }

    private Reply list(Request request) {
        List<AppPolicies> apps = views.list(request.principal(), FileRequests.name("environment", request.path("env")));
        List<PolicyInfo> policies = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (AppPolicies app : apps) {
            for (LoadedPolicy each : app.tuning()) policies.add(TuneJson.policy(app, each, clock.millis()));
            problems.addAll(app.problems());
        }
        return Reply.json(200, new PolicyList(policies, problems));
    }

    private Reply decisions(Request request) {
        int limit = (int) Math.min(PAGE_MAX, request.queryLong("limit", 50));
        PolicyId id = policy(request);
        boolean fold = request.queryFlag("fold");
        List<PolicyQueryService.Shown> found = views.decisions(
                request.principal(),
                id,
                request.queryLong("before", 0),
                fold ? PAGE_MAX : limit,
                request.queryFlag("all"));
        Stream<DecisionList.Entry> entries = fold
                ? PolicyQueryService.fold(found).stream().limit(limit).map(each -> TuneJson.folded(id, each))
                : found.stream().map(each -> new DecisionList.Entry(TuneJson.decision(id, each), null, null));
        return Reply.json(200, new DecisionList(entries.toList()));
    }

    private Reply explain(Request request) {
        PolicyId id = policy(request);
        PolicyQueryService.Explained found = views.explain(request.principal(), id, number(request));
        return Reply.json(
                200, TuneJson.explained(id, found.shown(), found.replays().orElse(null)));
    }

    private Reply pause(Request request) {
        ManualOverride hold = overrides.pause(
                request.principal(), policy(request), request.queryLong("seconds", 0), message(request));
        return Reply.json(200, TuneJson.hold(hold));
    }

    private Reply backtest(Request request) {
        long seconds = Math.min(DAY_SECONDS, request.queryLong("seconds", 3_600));
        String text = Documents.decode(request.body());
        Coordinate file = file(request, "backtest" + PolicyTexts.SUFFIX);
        RequestMemory.announce((long) text.length() * COMPILED_WEIGHT);
        List<BacktestService.Tried> tried = backtests.backtest(request.principal(), file, text, seconds * 1_000);
        return Reply.json(
                200, new BacktestResponse(tried.stream().map(TuneJson::tried).toList()));
    }

    private static PolicyId policy(Request request) {
        return FileRequests.checked(
                () -> new PolicyId(request.path("env"), request.path("app"), request.path("policy")));
    }

    private static Coordinate file(Request request, String file) {
        return FileRequests.checked(() -> new Coordinate(
                request.path("env"),
                request.path("app"),
                request.query("cluster").orElse(Coordinate.DEFAULT_CLUSTER),
                file));
    }

    private static String message(Request request) {
        String message = FileRequests.message(request);
        if (message.length() > ManualOverride.WHY_MAX)
            throw FileRequests.invalid("message: " + message.length() + " characters (expected: <= 512)");
        return message;
    }

    private static long number(Request request) {
        try {
            long number = Long.parseLong(request.path("decision"));
            if (number >= 1) return number;
        } catch (NumberFormatException e) {
            // Reported below, without echoing the input.
        }
        throw FileRequests.invalid("decision: not a number (expected: 1 or more)");
    }
}
