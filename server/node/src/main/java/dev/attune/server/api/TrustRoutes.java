package dev.attune.server.api;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.access.Permission;
import dev.attune.api.access.TrustRuleInfo;
import dev.attune.api.access.TrustRuleList;
import dev.attune.api.access.TrustRuleRequest;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.base.keyspace.EditedValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The routes of {@link TrustService}. */
public final class TrustRoutes implements Routes {
    private static final String PATH = "/api/v1/trust-rules";

    private final TrustService trust;

    public TrustRoutes(TrustService trust) {
        this.trust = trust;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(PATH, Permission.ADMIN, "trustRuleList", this::list)
                .returns(200, TrustRuleList.class)
                .summary("Lists the rules by which workloads use their identity tokens."));
        table.add(Preconditions.declareOn(Route.put(PATH + "/{rule}", Permission.ADMIN, "trustRulePut", this::put))
                .accepts(TrustRuleRequest.class)
                .returns(204)
                .summary("Creates or replaces a trust rule, and closes the streams that it had allowed."));
        table.add(Preconditions.declareOn(
                        Route.delete(PATH + "/{rule}", Permission.ADMIN, "trustRuleRemove", this::remove))
                .returns(204)
                .summary("Removes a trust rule, and closes the streams that it had allowed."));
    }

    private Reply list(Request request) {
        return Reply.json(
                200,
                new TrustRuleList(trust.list(request.principal()).entrySet().stream()
                        .map(each -> toInfo(each.getKey(), each.getValue()))
                        .toList()));
    }

    private Reply put(Request request) {
        TrustRuleRequest body = request.json(TrustRuleRequest.class);
        var issuer = new TrustRule.Issuer(orEmpty(body.issuer()), orEmpty(body.keysUrl()), orEmpty(body.ca()));
        if (issuer.url().isBlank()) throw invalid("issuer: missing (expected: a URL, or kubernetes)");
        if (issuer.url().equals(TrustRule.Issuer.KUBERNETES) && !(issuer.keysUrl() + issuer.ca()).isEmpty())
            throw invalid("keysUrl, ca: given (expected: neither, because the node's settings describe kubernetes)");
        Map<String, String> claims = new HashMap<>(Objects.requireNonNullElse(body.claims(), Map.of()));
        if (claims.put(TrustRule.SUBJECT, orEmpty(body.subject())) != null || claims.containsValue(null))
            throw invalid("claims: not usable (expected: a pattern for each claim other than sub)");
        Scope granted = ScopeJson.toScope(body.grants(), body.keys(), List.of());
        String audience = Objects.requireNonNullElse(body.audience(), "attune");
        trust.put(
                request.principal(),
                readName(request),
                new TrustRule(issuer, audience, claims, granted.grants(), granted.keys(), orEmpty(body.groups())));
        return Reply.empty(204);
    }

    private Reply remove(Request request) {
        trust.remove(request.principal(), readName(request));
        return Reply.empty(204);
    }

    private static String readName(Request request) {
        return TokenRoutes.name("rule", request.path("rule"));
    }

    private static AttuneException invalid(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }

    private static TrustRuleInfo toInfo(String name, TrustRule rule) {
        Map<String, String> claims = new TreeMap<>(rule.claims());
        String subject = orEmpty(claims.remove(TrustRule.SUBJECT));
        return new TrustRuleInfo(
                name,
                rule.issuer().url(),
                emptyToNull(rule.issuer().keysUrl()),
                rule.audience(),
                subject,
                claims,
                ScopeJson.toKeyGrantInfos(rule.keys()),
                ScopeJson.toGrantInfos(rule.grants()),
                rule.groups(),
                EditedValue.tagOf(rule));
    }
}
