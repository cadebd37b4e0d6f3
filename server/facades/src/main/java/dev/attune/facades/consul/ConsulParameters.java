package dev.attune.facades.consul;

import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.DurationText;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Adds routes that apply or refuse the parameters which all of Consul's calls share. */
final class ConsulParameters {
    private static final List<String> UNSUPPORTED = List.of("peer", "sameness-group", "filter");

    private final RouteTable table;
    private final String datacenter;

    ConsulParameters(RouteTable table, String datacenter) {
        this.table = table;
        this.datacenter = datacenter;
    }

    /** Adds the route. Its handler runs only for requests that pass the check. */
    void add(Route route) {
        Route checked = route.handledBy(request -> handle(route, request))
                .query("dc", "the datacenter")
                .query("ns", "the namespace")
                .query("partition", "the admin partition")
                .query("stale", "allows a stale read")
                .query("consistent", "requires a linearizable read")
                .query("max_stale", "limits the age of a stale read")
                .query("cached", "allows a cached response")
                .query("pretty", "indents the JSON")
                .query("wait", "the timeout of a blocking query")
                .query("index", "waits for a change after this index");
        for (String name : UNSUPPORTED) checked = checked.query(name, "not supported");
        table.add(checked);
    }

    private CompletableFuture<Reply> handle(Route route, Request request) {
        String wanted = request.query("dc").orElse("");
        if (!wanted.isEmpty() && !wanted.equalsIgnoreCase(datacenter))
            return ConsulReplies.text(500, "No path to datacenter (this one is " + datacenter + ")")
                    .now();
        requireDefault("namespace", request.query("ns"));
        requireDefault("namespace", request.header("X-Consul-Namespace"));
        requireDefault("partition", request.query("partition"));
        requireDefault("partition", request.header("X-Consul-Partition"));
        for (String name : UNSUPPORTED)
            if (!request.query(name).orElse("").isEmpty())
                throw ConsulReplies.invalid("Attune does not support the parameter " + name);
        for (String name : List.of("stale", "cached"))
            if (request.query(name).isPresent() && request.query("consistent").isPresent())
                throw ConsulReplies.invalid("Cannot specify ?" + name + " with ?consistent, conflicting semantics.");
        CompletableFuture<Reply> reply = route.handler().handle(request);
        if (request.query("pretty").isEmpty()
                || (route.query().containsKey("raw") && request.query("raw").isPresent())) return reply;
        return reply.thenApply(ConsulReplies::indent);
    }

    /** Returns the consistency of a read. A linearizable read satisfies every {@code max_stale}. */
    static ReadLevel parseReadLevel(Request request) {
        String ageMax = request.query("max_stale").orElse("");
        boolean limited =
                !ageMax.isEmpty() && !parseDuration("max_stale", ageMax).isZero();
        return request.query("stale").isPresent() && !limited ? ReadLevel.STALE : ReadLevel.LINEARIZABLE;
    }

    /** Parses an index. One that no revision can reach is lowered, so that the next revision does not overflow. */
    static long parseIndex(String name, String text) {
        long index = parseUnsigned(name, text);
        return index < 0 ? Long.MAX_VALUE - 1 : Math.min(index, Long.MAX_VALUE - 1);
    }

    /** Returns flags in their stored form, an unsigned 64-bit decimal number. */
    static String parseFlags(String text) {
        return Long.toUnsignedString(parseUnsigned("flags", text));
    }

    private static long parseUnsigned(String name, String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "Invalid " + name, e);
        }
    }

    /** Refuses any namespace or partition other than the default one. */
    static void requireDefault(String what, Optional<String> value) {
        if (value.isPresent() && !List.of("", "default").contains(value.get()))
            throw ConsulReplies.invalid("Invalid " + what + " (expected: default)");
    }

    /** Reads a duration in Go's notation. {@code field} names it in the error. */
    static Duration parseDuration(String field, String text) {
        if (text.equals("0")) return Duration.ZERO;
        return DurationText.parse(text, "ns", "us", "µs", "ms", "s", "m", "h")
                .orElseThrow(() -> ConsulReplies.invalid("Invalid " + field + " (expected: 10s, 5m, 500ms)"));
    }
}
