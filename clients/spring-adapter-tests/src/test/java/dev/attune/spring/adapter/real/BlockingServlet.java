package dev.attune.spring.adapter.real;

import dev.attune.harness.rest.RestClient;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/** Holds each request until the test lets it go, and so shows how many threads the web server uses. */
final class BlockingServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    private final transient List<CompletableFuture<?>> requests = new ArrayList<>();
    private final transient Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Semaphore gate = new Semaphore(0);

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        Runnable task = tasks.poll();
        if (task == null) gate.acquireUninterruptibly();
        else task.run();
    }

    /** Runs a task in a request. */
    void execute(RestClient client, Runnable task) {
        tasks.add(task);
        client.sendAsync("GET", "/", "");
    }

    void send(RestClient client, int count) {
        for (int i = 0; i < count; i++) requests.add(client.sendAsync("GET", "/", ""));
    }

    int countRunning() {
        return gate.getQueueLength();
    }

    void finishAll() {
        gate.release(requests.size());
        requests.forEach(CompletableFuture::join);
        requests.clear();
    }
}
