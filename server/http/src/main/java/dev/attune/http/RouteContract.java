package dev.attune.http;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies, statuses and headers that a route declares. Failures are problem documents unless it declares {@link #FAILURE}. */
public record RouteContract(List<Content> requests, List<Response> responses, List<ApiHeader> headers) {
    /** Stands for every error status. */
    public static final int FAILURE = 0;

    static final RouteContract NONE = new RouteContract(List.of(), List.of(), List.of());

    public RouteContract {
        requests = List.copyOf(requests);
        responses = List.copyOf(responses);
        headers = List.copyOf(headers);
    }

    /**
     * One representation of a body.
     *
     * @param type the record of the JSON document, or of each item of a stream; null for text and bytes
     */
    public record Content(String mediaType, @Nullable Class<? extends Record> type) {}

    /** A possible response. The content is null if it has no body. */
    public record Response(int status, @Nullable Content content) {}

    RouteContract withRequest(Content content) {
        return new RouteContract(concat(requests, List.of(content)), responses, headers);
    }

    RouteContract withResponse(int status, @Nullable Content content) {
        return new RouteContract(requests, concat(responses, List.of(new Response(status, content))), headers);
    }

    RouteContract withHeaders(List<ApiHeader> more) {
        return new RouteContract(requests, responses, concat(headers, more));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
