package dev.attune.services.node.facade;

import dev.attune.http.RouteTable;
import java.util.Map;
import java.util.SortedMap;

/**
 * A compatibility API: the protocol of another server, whose clients connect to Attune unchanged. It only translates
 * requests into calls of the {@link Services}, and has no business rules. Implementations are loaded by
 * {@link java.util.ServiceLoader}.
 */
public interface ForeignProtocol {
    /** Returns the name used in {@code --facade}. */
    String name();

    /** Returns the port that its clients use by default. */
    int defaultPort();

    /** Returns the settings that {@code --facade} accepts for this protocol, with their defaults. */
    Map<String, String> settings();

    /** Returns whether its clients get the files of an environment, and so need the permission for their secrets. */
    default boolean servesFiles(Map<String, String> settings, String environment) {
        return false;
    }

    /**
     * Returns the routes of each listener, by its offset from the main port (0 for the main listener). The root of each
     * table is a {@link dev.attune.http.Facade}, which defines how credentials are read and how errors are sent. The
     * authorizer decides on callers without a credential, because they may have been granted permissions.
     *
     * @param settings a value for each of {@link #settings}
     * @throws IllegalArgumentException if a value is invalid, with a message for the operator
     */
    SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services);
}
