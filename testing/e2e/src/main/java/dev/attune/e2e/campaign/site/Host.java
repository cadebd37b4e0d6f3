package dev.attune.e2e.campaign.site;

import dev.attune.ports.Ports;
import java.util.ArrayList;
import java.util.List;

/**
 * Where one node runs.
 *
 * @param name also its node's
 * @param address the one that it has
 * @param apiPort for clients
 * @param peerPort for the other nodes
 * @param enter what stands before a command that runs there
 */
public record Host(String name, String address, int apiPort, int peerPort, List<String> enter) {
    public Host {
        enter = List.copyOf(enter);
    }

    /** So many that share the machine's loopback address, each with ports of its own. */
    static List<Host> onLoopback(int count) {
        List<Integer> ports = Ports.free(2 * count);
        List<Host> hosts = new ArrayList<>();
        for (int i = 0; i < count; i++)
            hosts.add(new Host("n" + (i + 1), "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1), List.of()));
        return List.copyOf(hosts);
    }

    /** Where clients connect. */
    String api(boolean tls) {
        return (tls ? "https://" : "http://") + address + ":" + apiPort;
    }

    /** How the node's peers know it. */
    String peer() {
        return name + "=" + address + ":" + peerPort;
    }
}
