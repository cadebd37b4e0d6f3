package dev.attune.e2e.domain;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Measures the allocations of a node in the test's JVM. */
final class NodeAllocations {
    private static final Pattern SERVING_THREADS =
            Pattern.compile("attune-(work|watch)-|ForkJoinPool-\\d+-worker|JRaft-|vert.x-eventloop");

    private NodeAllocations() {}

    /** Returns what the threads that serve a call allocate during it. The client has others. Background tasks share the carriers of virtual threads, so take the least of several calls. */
    static long measure(Runnable call) {
        Map<Long, Long> before = readAllocations();
        call.run();
        return readAllocations().entrySet().stream()
                .mapToLong(each -> Math.max(0, each.getValue() - before.getOrDefault(each.getKey(), 0L)))
                .sum();
    }

    private static Map<Long, Long> readAllocations() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Long, Long> bytes = new HashMap<>();
        for (ThreadInfo each : threads.getThreadInfo(threads.getAllThreadIds()))
            if (each != null && SERVING_THREADS.matcher(each.getThreadName()).lookingAt())
                bytes.put(each.getThreadId(), threads.getThreadAllocatedBytes(each.getThreadId()));
        return bytes;
    }
}
