package dev.attune.model.session;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A node that clients can connect to, as the node of a session reports it.
 *
 * @param address the advertised {@code host:port}
 * @param dataCenter empty for none
 * @param instances the number of connected instances, or {@link #UNAVAILABLE}
 */
public record NodeLoad(String id, String address, String dataCenter, int instances) {
    /** The load of a node that does not respond, is not ready, or has stale data. */
    public static final int UNAVAILABLE = -1;

    private static final Pattern LINE = Pattern.compile("([^ ]+) ([^ ]+) ([^ ]*) (-1|[0-9]{1,9})( .*)?");

    public boolean isAvailable() {
        return instances != UNAVAILABLE;
    }

    /** Returns one line for each node, with the fields separated by spaces. */
    public static String format(List<NodeLoad> nodes) {
        return nodes.stream()
                .map(node -> node.id + " " + node.address + " " + node.dataCenter + " " + node.instances)
                .collect(Collectors.joining("\n"));
    }

    /** Reads the result of {@link #format}. Skips further fields and other lines, which a later version may add. */
    public static List<NodeLoad> parse(String text) {
        return text.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new NodeLoad(line.group(1), line.group(2), line.group(3), Integer.parseInt(line.group(4))))
                .toList();
    }
}
