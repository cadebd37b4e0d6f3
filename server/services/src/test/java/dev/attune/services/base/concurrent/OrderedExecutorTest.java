package dev.attune.services.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class OrderedExecutorTest {
    @Test
    void errorOfATask_doesNotStopTheTasksBehindIt() {
        Queue<Runnable> threads = new ArrayDeque<>();
        List<String> ran = new ArrayList<>();
        OrderedExecutor ordered = new OrderedExecutor(threads::add, failure -> {});
        ordered.execute(() -> {
            throw new StackOverflowError();
        });
        ordered.execute(() -> ran.add("queued"));

        assertThatThrownBy(threads.remove()::run).isInstanceOf(StackOverflowError.class);
        threads.remove().run();
        ordered.execute(() -> ran.add("later"));
        threads.remove().run();

        assertThat(ran).containsExactly("queued", "later");
    }
}
