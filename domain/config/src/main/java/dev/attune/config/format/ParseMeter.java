package dev.attune.config.format;

import dev.attune.model.AttuneException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports what a parser allocates to the {@link ParseMemory}. Aliases, long paths and schema references can make that thousands of times the
 * size of the text. The callbacks of parser libraries get no context, so the current operation belongs to the thread.
 */
public final class ParseMeter implements AutoCloseable {
    // Outside a node, the limits do not depend on the JVM.
    private static final long DEFAULT_HEAP_BYTES = 1L << 30;
    private static final ThreadLocal<@Nullable ParseMeter> CURRENT = new ThreadLocal<>();

    // Shared by the whole process, like the heap. Tests run several nodes in one process. Guarded by the class.
    private static final Deque<ParseMemory> INSTALLED = new ArrayDeque<>();

    private final @Nullable ParseMeter outer = CURRENT.get();
    private final ParseMemory.Account account;
    private final Scope scope;
    private @Nullable Object result;
    private @Nullable AttuneException refusal;

    private enum Scope {
        SINGLE,
        GROUP,
        DELIVERY
    }

    private ParseMeter(ParseMemory shared, Scope scope) {
        this.account = shared.open(scope == Scope.DELIVERY);
        this.scope = scope;
        CURRENT.set(this);
    }

    /** Counts all parsing in this process against the memory. */
    public static synchronized void install(ParseMemory shared) {
        INSTALLED.push(shared);
    }

    /** Undoes {@link #install}. The most recent of the remaining memories applies. */
    public static synchronized void uninstall(ParseMemory shared) {
        INSTALLED.remove(shared);
    }

    private static synchronized @Nullable ParseMemory findMemory() {
        return INSTALLED.peek();
    }

    /** Returns the heap size from which the limits of a single file are derived. */
    public static long heapBytes() {
        ParseMemory shared = findMemory();
        return shared == null ? DEFAULT_HEAP_BYTES : shared.heapBytes();
    }

    /** Returns the end of a message about such a limit: how to raise it, if that is possible. */
    public static String describeHeapOption() {
        return findMemory() == null ? "" : ", or raise the node's ATTUNE_HEAP";
    }

    /**
     * Runs an operation, which fails with {@code OVERLOADED} if the shared memory is in use.
     *
     * @param retained returns the part of the result that holds the memory, or null if none does
     */
    public static <T> T measure(Supplier<T> operation, Function<T, @Nullable Object> retained) {
        return measure(Scope.SINGLE, operation, retained);
    }

    /** Runs work that parses several files and does not block. Once it has overdrawn the memory, its own results cannot get it refused. */
    public static <T> T measure(Supplier<T> work) {
        return measure(work, value -> null);
    }

    private static <T> T measure(Scope scope, Supplier<T> operation, Function<T, @Nullable Object> retained) {
        ParseMemory shared = findMemory();
        if (shared == null) return operation.get();
        ParseMeter current = CURRENT.get();
        if (current != null && current.scope != Scope.SINGLE) return current.run(operation);
        try (ParseMeter meter = new ParseMeter(shared, scope)) {
            T value = meter.run(operation);
            meter.result = retained.apply(value);
            return value;
        }
    }

    /** Counts an object that a request holds across asynchronous steps, or fails with {@code OVERLOADED}. */
    public static void countWhileReachable(Object held, long bytes) {
        Object unused = measure(
                () -> {
                    count(bytes);
                    return held;
                },
                same -> same);
    }

    /** Counts operations on a stored file as one, until they end. The caller must not retain what they parse. */
    public static <T> T measureGroup(Supplier<T> operations) {
        return measure(Scope.GROUP, operations, value -> null);
    }

    /**
     * Counts a group of operations that must not be refused, such as the delivery of a release. They wait for memory, and others may wait for
     * them, so they must not block. The caller counts what it retains.
     */
    public static <T> T measureDelivery(Supplier<T> operations) {
        return measure(Scope.DELIVERY, operations, value -> null);
    }

    /** Refuses a long text before a parser, which may read all of it first, reports any memory. */
    static void admit(long textBytes) {
        ParseMemory shared = findMemory();
        ParseMeter meter = CURRENT.get();
        if (shared != null && (meter == null || meter.scope != Scope.DELIVERY)) shared.admit(textBytes);
    }

    static boolean isInGroup() {
        ParseMeter meter = CURRENT.get();
        return meter != null && meter.scope != Scope.SINGLE;
    }

    /** Counts memory that the current operation is about to allocate. */
    public static void count(long bytes) {
        ParseMeter meter = CURRENT.get();
        if (meter == null) return;
        if (meter.refusal != null) throw meter.refusal;
        try {
            meter.account.add(bytes);
        } catch (AttuneException e) {
            meter.refusal = e;
            throw e;
        }
    }

    /** A library may wrap or swallow the refusal, which must not look like a verdict on the file. */
    private <T> T run(Supplier<T> operation) {
        try {
            T value = operation.get();
            if (refusal == null) return value;
        } catch (RuntimeException e) {
            if (refusal == null) throw e;
        }
        throw refusal;
    }

    @Override
    public void close() {
        CURRENT.set(outer);
        account.close(result);
    }
}
