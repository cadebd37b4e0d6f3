package dev.attune.facades;

import java.util.List;

/** The node addresses that are advertised to the clients of a protocol, as a setting names them. */
public final class NodeAddresses {
    public static final String SETTING = "nodes";

    private NodeAddresses() {}

    /** @throws IllegalArgumentException if an entry is not an HTTP or HTTPS address */
    public static List<String> parse(String written) {
        if (written.isEmpty()) return List.of();
        List<String> nodes = List.of(written.split(" +"));
        for (String each : nodes)
            if (!each.matches("https?://[^/ ]+"))
                throw new IllegalArgumentException(
                        SETTING + ": " + each + " (expected: addresses as http://host:port with blanks between)");
        return nodes;
    }
}
