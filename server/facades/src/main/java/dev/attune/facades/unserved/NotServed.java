package dev.attune.facades.unserved;

import dev.attune.access.Permission;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.FreeText;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses the calls of a protocol that Attune does not serve, and logs each call once per client. Thread-safe. */
public final class NotServed implements Routes {
    /** Starts the message of each refusal. */
    public static final String MESSAGE = "Attune does not serve this call.";

    private static final Logger LOG = LoggerFactory.getLogger(NotServed.class);
    private static final int LOGGED_MAX = 1_000;
    private static final int SHOWN_MAX = 200;

    private final String facade;
    private final UnaryOperator<String> advice;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public NotServed(String facade) {
        this(facade, call -> "");
    }

    /** @param advice returns what the user should do instead of a call, or the empty string */
    public NotServed(String facade, UnaryOperator<String> advice) {
        this.facade = facade;
        this.advice = advice;
    }

    /** Mounts routes for every path that no other route matches. */
    @Override
    public void mount(RouteTable table) {
        for (String method : List.of("GET", "POST", "PUT", "DELETE"))
            table.add(Route.ofAsync(method, "/{call*}", Permission.PUBLIC, facade + "NotServed" + method, request -> {
                        throw refusal(method + " /" + request.path("call"), client(request));
                    })
                    .body(Route.BODY_BYTES_CAP));
    }

    private static String client(Request request) {
        String program = request.header("Client-Version")
                .or(() -> request.header("User-Agent"))
                .orElse("unknown");
        return request.address() + " " + program;
    }

    /** Returns the error for a call, and logs it the first time that this client makes it. */
    public AttuneException refusal(String call, String client) {
        if (logged.size() < LOGGED_MAX && logged.add(shown(call) + " " + shown(client)))
            LOG.info("event=call-not-served facade={} call=\"{}\" client=\"{}\"", facade, shown(call), shown(client));
        return new AttuneException(ErrorCode.NOT_FOUND, (MESSAGE + " " + advice.apply(shown(call))).strip());
    }

    private static String shown(String text) {
        String start = text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
        return FreeText.redact(start.replaceAll("(?i)%7Bsecret%7D", "{secret}")).replaceAll("[\\p{Cntrl}\"]", "?");
    }
}
