package dev.attune.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.process.ProcessLauncher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortsTest {
    private static final int LEAST_THAT_LINUX_HANDS_OUT = 32_768;

    @Test
    void ports_areNoneThatAConnectionMayGet_andNoneComesTwice() {
        assertThat(Ports.free(300)).doesNotHaveDuplicates().allMatch(port -> port < LEAST_THAT_LINUX_HANDS_OUT);
    }

    @Test
    void server_canListenAtAReservedPort() throws IOException {
        int port = Ports.free();

        try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(server.getLocalPort()).isEqualTo(port);
        }
    }

    @Test
    void portsBeside_areReservedToo() {
        int port = Ports.freeWith(1, 1_000);

        assertThat(Ports.reserve(port + 1)).isFalse();
        assertThat(Ports.reserve(port + 1_000)).isFalse();
    }

    @Test
    void portWhereSomebodyListens_isPassedOver() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Ports.reserve(server.getLocalPort())).isFalse();
        }
    }

    @Test
    void anotherProcess_doesNotGetAReservedPort() throws Exception {
        ProcessLauncher other = ProcessLauncher.java(OtherProcess.class, 32).arguments(Integer.toString(Ports.free()));
        assertThat(other.runOrFail()).isEqualTo("taken");
    }

    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] arguments) {
            System.out.print(Ports.reserve(Integer.parseInt(arguments[0])) ? "free" : "taken");
        }
    }
}
