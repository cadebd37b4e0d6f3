package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Permission;
import dev.attune.http.RunningListener.Wire;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Heavy requests take turns, and light ones pass them. The budget has one permit. */
final class HeavyRequestTest {
    private static final long HEAVY_BYTES = 50 << 20;

    private final RunningListener running = new RunningListener();
    private final MemoryBudget memory = running.streams.memory();
    private final List<Wire> clients = new ArrayList<>();
    private final List<String> started = new CopyOnWriteArrayList<>();
    private final Semaphore finish = new Semaphore(0);

    HeavyRequestTest() {
        running.budgetBytes.set(200 << 20);
        running.table.add(Route.get("/marked/{name}", Permission.PUBLIC, "marked", request -> work(request, 0))
                .heavy());
        running.table.add(Route.get("/read/{name}", Permission.PUBLIC, "read", request -> work(request, HEAVY_BYTES)));
        running.table.add(
                Route.put("/write/{name}", Permission.PUBLIC, "write", request -> work(request, HEAVY_BYTES)));
        running.table.add(Route.get("/huge/{name}", Permission.PUBLIC, "huge", request -> work(request, 1L << 30)));
        running.table.add(Route.put("/written/{name}", Permission.PUBLIC, "written", request -> {
            RequestMemory.beforeWrite();
            return work(request, HEAVY_BYTES);
        }));
        running.table.add(Route.put("/careless", Permission.PUBLIC, "careless", this::writeDespiteARefusal));
        running.table.add(Route.get("/light", Permission.PUBLIC, "light", request -> {
            RequestMemory.announce(100_000);
            return Reply.empty(204);
        }));
        running.listen(HttpOptions.loopback(0));
    }

    @AfterEach
    void stop() throws IOException {
        finish.release(1_000);
        for (Wire each : clients) each.close();
        await().until(() ->
                memory.countWaitingRequests() == 0 && memory.requests().used() == 0);
        running.close();
    }

    @Test
    void readsAndWrites_takeTurns_whileLightRequestsPass() throws IOException {
        Wire first = occupyPermit();
        queue("GET /marked/search1");
        queue("GET /read/search2");
        Wire last = queue("GET /read/search3");
        queue("PUT /write/rollback");

        assertThat(send("GET /light").head()).startsWith("HTTP/1.1 204");
        finish.release(5);

        assertThat(first.head()).startsWith("HTTP/1.1 204");
        assertThat(last.head()).startsWith("HTTP/1.1 204");
        assertThat(started).containsExactly("first", "rollback", "search1", "search2", "search3");
    }

    @Test
    void markedRequests_waitWithoutAThread() throws IOException {
        occupyPermit();
        for (int i = 0; i < 2 * WorkerPool.REQUEST_THREADS; i++) send("GET /marked/m");
        await().until(() -> memory.countWaitingRequests() == 2 * WorkerPool.REQUEST_THREADS);

        assertThat(send("GET /light").head()).startsWith("HTTP/1.1 204");
    }

    @Test
    void withHalfOfTheThreadsWaiting_onlyARequestThatHasWrittenIsNotRefused() throws IOException {
        occupyPermit();
        for (int i = 0; i < WorkerPool.REQUEST_THREADS / 2; i++) send("GET /read/r");
        await().until(() -> memory.countWaitingRequests() == WorkerPool.REQUEST_THREADS / 2);
        assertThat(send("GET /light").head()).startsWith("HTTP/1.1 204");

        assertThat(send("GET /read/refused").through("}"))
                .startsWith("HTTP/1.1 429")
                .contains("1 at a time");
        assertThat(send("PUT /careless").through("}")).startsWith("HTTP/1.1 429");
        Wire written = queue("PUT /written/written");
        finish.release(1_000);

        assertThat(written.head()).startsWith("HTTP/1.1 204");
        assertThat(started).contains("written").doesNotContain("refused", "careless");
    }

    @Test
    void clientThatDisconnects_leavesTheQueue_andItsWriteDoesNotRun() throws IOException {
        occupyPermit();
        queue("PUT /write/abandoned").close();
        await().until(() -> memory.countWaitingRequests() == 0);
        Wire next = queue("GET /read/next");
        finish.release(2);

        assertThat(next.head()).startsWith("HTTP/1.1 204");
        assertThat(started).containsExactly("first", "next");
    }

    @Test
    void requestsLargerThanAPermit_runOneAtATime() throws IOException {
        running.budgetBytes.set(2L << 30);
        send("GET /huge/first");
        await().until(() -> started.contains("first"));

        queue("GET /huge/second");
        send("GET /read/other");

        await().untilAsserted(() -> assertThat(started).containsExactly("first", "other"));
    }

    private Reply work(Request request, long bytes) {
        RequestMemory.announce(bytes);
        started.add(request.path("name"));
        finish.acquireUninterruptibly();
        return Reply.empty(204);
    }

    private Reply writeDespiteARefusal(Request request) {
        try {
            RequestMemory.announce(HEAVY_BYTES);
        } catch (AttuneException skippedCheck) {
            RequestMemory.beforeWrite();
        }
        started.add("careless");
        return Reply.empty(204);
    }

    private Wire occupyPermit() throws IOException {
        Wire wire = send("GET /read/first");
        await().until(() -> started.contains("first"));
        return wire;
    }

    private Wire queue(String request) throws IOException {
        int waiting = memory.countWaitingRequests();
        Wire wire = send(request);
        await().until(() -> memory.countWaitingRequests() == waiting + 1);
        return wire;
    }

    private Wire send(String request) throws IOException {
        Wire wire = running.connect();
        clients.add(wire);
        wire.send(request + " HTTP/1.1\nHost: h\nContent-Length: 0\n\n");
        return wire;
    }
}
