package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryShare;
import dev.attune.http.memory.ReadAccount;
import dev.attune.http.memory.Reservation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored data is counted for the request that reads it, although no route or service declares that. */
final class CountedReadsTest extends SharedNodeFixture {
    private static final String FILE = "/envs/e/apps/a/files/a.properties";

    @BeforeAll
    void fill() throws Exception {
        for (String value : List.of("x", "y")) callOk("PUT", "/api/v1" + FILE, "a=" + value.repeat(200_000));
        String text = "x".repeat(480);
        for (int i = 0; i < 40; i++) {
            callOk("PUT", "/api/v1/envs/e/apps/a" + i + "/tune/kill-switch?message=" + text, "");
            callOk("PUT", "/api/v1/envs/e/apps/a" + i, "{\"description\": \"" + text + "\"}");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /tune/kill-switch",
                "GET /envs/e/tune",
                "GET /envs/e/apps",
                "GET /audit",
                "GET /search?q=absent",
                "GET /envs/e/apps/a/timeline",
                "GET " + FILE,
                "GET " + FILE + "/releases",
                "GET " + FILE + "/diff",
                "POST " + FILE + "/rollback?to=1"
            })
    void withoutMemory_requestWaitsForItsTurn(String request) throws Exception {
        MemoryBudget memory = node.memory();
        String[] parts = request.split(" ", 2);
        var response = new FutureTask<>(() -> call(parts[0], "/api/v1" + parts[1], ""));
        List<ReadAccount> others = takeAllTurns(memory, parts[0].equals("GET"));
        try (Reservation full = memory.reads().reservation()) {
            full.resize(2 * full.limit());
            new Thread(response).start();

            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> response.isDone() || memory.countWaitingBulkRequests() == 1);
            assertThat(call("GET", "/api/v1/envs/e/settings", "").statusCode())
                    .as("small request")
                    .isEqualTo(200);
            assertThat(response).isNotDone();
        } finally {
            others.forEach(ReadAccount::close);
        }
        assertThat(response.get().statusCode()).isBetween(200, 201);
        assertThat(memory.reads().used()).isZero();
    }

    @Test
    void modestResponse_isSentWhileLargeOnesFillTheirShare() throws Exception {
        try (Reservation full = node.memory().responses().reservation()) {
            full.resize(2 * full.limit());

            assertThat(call("GET", "/api/v1/tune/kill-switch", "").body()).hasSizeGreaterThan(MemoryShare.SMALL_BYTES);
            assertThat(call("GET", "/metrics", "").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void search_findsAFileThatIsDeletedWhileItWaits() throws Exception {
        String files = "/api/v1/envs/f/apps/a/files/";
        callOk("PUT", files + "1.txt", "x".repeat(200_000));
        callOk("PUT", files + "2.txt", "needle");
        MemoryBudget memory = node.memory();
        var search = new FutureTask<>(() -> call("GET", "/api/v1/search?env=f&q=needle", ""));
        List<ReadAccount> others = takeAllTurns(memory, true);
        try (Reservation full = memory.reads().reservation()) {
            full.resize(2 * full.limit());
            new Thread(search).start();
            await().until(() -> memory.countWaitingBulkRequests() == 1);
            callOk("DELETE", files + "2.txt", "");
        } finally {
            others.forEach(ReadAccount::close);
        }

        assertThat(search.get().body()).contains("needle");
    }

    private static List<ReadAccount> takeAllTurns(MemoryBudget memory, boolean readOnly) {
        List<ReadAccount> accounts = new ArrayList<>();
        while (true) {
            ReadAccount next = new ReadAccount(memory, () -> readOnly);
            if (!next.add(Integer.MAX_VALUE).isDone()) {
                next.abandon();
                next.close();
                return accounts;
            }
            accounts.add(next);
        }
    }
}
