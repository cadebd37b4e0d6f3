package dev.attune.examples.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Where the nodes of the demonstration listen, and where one of them speaks the protocols of other centres.
 *
 * @param first of twenty ports in a row: ten for those protocols, as some use the ones beside theirs, then two for each node
 */
record DemoPorts(int first) {
    private static final int IN_A_ROW = 20;
    private static final int NODES_FROM = 10;
    // Nacos' gRPC lies 1000 above its port, flagd's up to three below OpenFeature's.
    private static final Map<String, Integer> ABOVE =
            Map.of("nacos", 0, "apollo", 1, "spring-config", 2, "consul", 3, "etcd", 4, "openfeature", 9);

    /** Below the ports that the system hands out by itself, so that they stay free over a restart. */
    static DemoPorts free() throws IOException {
        for (int first = 18_400; first < 19_000; first += IN_A_ROW)
            if (IntStream.range(first, first + IN_A_ROW).allMatch(DemoPorts::isFree) && isFree(first + 1_000))
                return new DemoPorts(first);
        throw new IOException("no twenty free ports in a row from 18400 on");
    }

    private static boolean isFree(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    int api(int node) {
        return first + NODES_FROM + 2 * node;
    }

    int peer(int node) {
        return api(node) + 1;
    }

    String address(String facade) {
        return "127.0.0.1:" + (first + Objects.requireNonNull(ABOVE.get(facade)));
    }

    /** Options of the node. */
    List<String> options(Path tokenFile) {
        return ABOVE.keySet().stream()
                .map(name -> "--facade=" + name + "=" + address(name) + ",anonymous=" + tokenFile
                        + switch (name) {
                            case "consul", "etcd" -> "";

                            default -> ",env=demo";
                        })
                .toList();
    }
}
