package dev.attune.server.api;

import static dev.attune.api.ApiValues.time;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.access.BrowserSessionInfo;
import dev.attune.api.access.BrowserSessionRequest;
import dev.attune.api.access.OpenedSession;
import dev.attune.api.access.SessionLink;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.BrowserSessions;
import dev.attune.services.auth.LoginService;
import java.time.Clock;
import java.util.Optional;

/** The routes by which a browser logs in and out. The session's secret is in an HttpOnly cookie. */
public final class BrowserSessionRoutes implements Routes {
    private static final String PATH = "/api/v1/session";

    private final BrowserSessions sessions;
    private final LoginService logins;
    private final SessionCookie cookie;
    private final Clock clock;

    public BrowserSessionRoutes(BrowserSessions sessions, LoginService logins, SessionCookie cookie, Clock clock) {
        this.sessions = sessions;
        this.logins = logins;
        this.cookie = cookie;
        this.clock = clock;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post(PATH, Permission.PUBLIC, "sessionOpen", this::open)
                .accepts(BrowserSessionRequest.class)
                .returns(201, OpenedSession.class)
                .headers(ApiHeader.SET_COOKIE)
                .summary("Opens a browser session of at most 12 hours, with a token or the code of a link."));
        table.add(Route.get(PATH, Permission.PUBLIC, "sessionShow", this::show)
                .returns(200, BrowserSessionInfo.class)
                .summary("Whether this browser has a session, whose it is, and when it ends"));
        table.add(Route.delete(PATH, Permission.KNOWN, "sessionEnd", this::end)
                .returns(204)
                .headers(ApiHeader.SET_COOKIE)
                .summary("Ends the session of this browser"));
        table.add(Route.post(PATH + "/links", Permission.KNOWN, "sessionLink", this::link)
                .returns(201, SessionLink.class)
                .summary("Makes the code of a link that opens one session within a minute"));
    }

    private Reply open(Request request) {
        Optional<String> site = request.header("Sec-Fetch-Site");
        if (site.isEmpty())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "Sec-Fetch-Site: missing. Browsers say which page asks only over https and on localhost, so open the"
                            + " console there (expected: same-origin)");
        // Otherwise a page of another site could log its visitors in as somebody else.
        if (!site.get().equals("same-origin"))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "Sec-Fetch-Site: " + site.get() + " (expected: same-origin, a request by a page of this node)");
        String code = request.body().isEmpty()
                ? null
                : request.json(BrowserSessionRequest.class).code();
        BrowserSessions.Opened opened = code == null ? sessions.open(request.principal()) : sessions.follow(code);
        long seconds = Math.max(1, (opened.expiresMillis() - clock.millis()) / 1_000);
        return Reply.json(201, new OpenedSession(time(opened.expiresMillis())))
                .header("Set-Cookie", cookie.set(opened.secret(), request.header("Origin"), seconds));
    }

    private Reply show(Request request) {
        Principal caller = request.principal();
        var session = BrowserSessions.isSession(caller)
                ? new BrowserSessionInfo(
                        time(caller.expiresMillis()),
                        caller.name(),
                        true,
                        TokenRoutes.toWord(logins.findSource(caller)))
                : new BrowserSessionInfo(null, null, false, null);
        return Reply.json(200, session);
    }

    private Reply end(Request request) {
        sessions.end(request.principal());
        return Reply.empty(204).header("Set-Cookie", cookie.set("", request.header("Origin"), 0));
    }

    private Reply link(Request request) {
        BrowserSessions.Opened link = sessions.link(request.principal());
        return Reply.json(201, new SessionLink(time(link.expiresMillis()), link.secret()));
    }
}
