package dev.attune.server;

import dev.attune.access.Permission;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.model.Bytes;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A protocol with two ports: the first tells who calls, the second greets. */
public final class GreetingProtocol implements ForeignProtocol {
    @Override
    public String name() {
        return "greeting";
    }

    @Override
    public int defaultPort() {
        return 1;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("word", "hello");
    }

    @Override
    public SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services) {
        String word = String.valueOf(settings.get("word"));
        if (word.isEmpty()) throw new IllegalArgumentException("word: empty (expected: a word)");
        return new TreeMap<>(Map.of(
                0,
                new RouteTable()
                        .add(Route.getAsync(
                                "/",
                                Permission.READ,
                                "caller",
                                request -> text(request.principal().name()))),
                1,
                new RouteTable().add(Route.getAsync("/", Permission.PUBLIC, "greet", request -> text(word)))));
    }

    private static java.util.concurrent.CompletableFuture<Reply> text(String text) {
        return Reply.bytes(200, "text/plain", Bytes.utf8(text)).now();
    }
}
