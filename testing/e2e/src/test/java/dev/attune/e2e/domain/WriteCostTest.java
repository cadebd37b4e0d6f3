package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.WriteLog;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits the log bytes, frames and allocations of a write, which hardly depend on the machine. */
final class WriteCostTest extends VotingFixture {
    private static final int WRITES = 40;
    private static final int ROUTES = 300;
    private static final List<String> METRICS = List.of(
            "attune_log_applied_bytes_total",
            "attune_session_frames_received_total",
            "attune_session_frames_sent_total");

    // A line costs up to 40 KB in the test runner, depending on the log format that earlier tests have installed.
    private final Logger writeLog = Logger.getLogger(WriteLog.class.getName());

    @BeforeEach
    void muteWriteLog() {
        writeLog.setLevel(Level.OFF);
    }

    @AfterEach
    void restoreWriteLog() {
        writeLog.setLevel(null);
    }

    @ParameterizedTest
    @CsvSource({"0, 2400, 2, 2, 82", "3, 2950, 12, 11, 190"})
    void writeOfOneKibibyte_staysWithinItsBudget(
            int voters, double logBytes, double received, double sent, long kilobytes) throws Exception {
        for (int i = 0; i < voters; i++) connect("i" + i, new Pool());
        AttuneClient writer = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .callTimeout(Duration.ofMinutes(1))
                .build();
        clients.add(writer);

        // Heartbeats, leases and the earlier links of an audit page add to some writes, so the cheapest counts.
        double[] least = {Double.MAX_VALUE, Double.MAX_VALUE, Double.MAX_VALUE};
        long allocated = Long.MAX_VALUE;
        double[] before = readMetrics();
        for (int write = 0; write < WRITES; write++) {
            int size = write;
            allocated = Math.min(allocated, NodeAllocations.measure(() -> publish(writer, size)));
            double[] after = readMetrics();
            for (int i = 0; i < least.length; i++) least[i] = Math.min(least[i], after[i] - before[i]);
            before = after;
        }

        assertThat(least[0]).as("log bytes").isBetween(1_024.0, logBytes);
        assertThat(least[1]).as("frames received").isBetween(1.0, received);
        assertThat(least[2]).as("frames sent").isBetween(1.0, sent);
        assertThat(allocated).as("bytes allocated").isBetween(1_024L, 1_000 * kilobytes);
    }

    @Test
    void undoOfOneElementOfAList_costsAFewWrites() {
        long write = Long.MAX_VALUE;
        long undo = Long.MAX_VALUE;
        // The first round also loads classes.
        for (int round = 0; round < 2; round++) {
            String routes = environment + "/gateway/routes" + round + ".yaml";
            put(routes, listRoutes(30, 30));
            put(routes, listRoutes(31, 30));
            String undone = "/api/v1/envs/" + environment + "/undo?write=" + findLastWrite();
            String path = "/api/v1/envs/" + environment + "/apps/gateway/files/routes" + round + ".yaml";
            write = Math.min(
                    write,
                    NodeAllocations.measure(() ->
                            rest().sendAsync("PUT", path, listRoutes(31, 32)).join()));
            undo = Math.min(
                    undo,
                    NodeAllocations.measure(
                            () -> rest().sendAsync("POST", undone, "").join()));
            assertThat(ok("get " + routes)).isEqualToIgnoringWhitespace(listRoutes(30, 32));
        }

        assertThat((double) undo / write).isBetween(1.0, 7.0);
    }

    private static String listRoutes(int firstTimeout, int lastTimeout) {
        StringBuilder text = new StringBuilder("routes:\n");
        for (int i = 1; i <= ROUTES; i++)
            text.append("  - id: route-" + i + "\n    uri: http://service-" + i + ".internal:8080\n    timeout: ")
                    .append(i == 1 ? firstTimeout : i == ROUTES ? lastTimeout : 30)
                    .append('\n');
        return text.toString();
    }

    private String findLastWrite() {
        return Pattern.compile("write (\\d+)")
                .matcher(ok("history " + environment))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private void publish(AttuneClient writer, int size) {
        Bytes content = Bytes.utf8("size=" + (100 + size) + "\nrest=" + "v".repeat(1_010));
        writer.files()
                .publish(new Coordinate(environment, "orders", "default", "app.properties"), content, "")
                .join();
    }

    private double[] readMetrics() throws Exception {
        // A read of the audit log first chains its pending records.
        rest().call("GET", "/api/v1/audit?limit=1", "");
        double[] values = new double[METRICS.size()];
        for (int i = 0; i < values.length; i++) values[i] = rest().metric(METRICS.get(i));
        return values;
    }
}
