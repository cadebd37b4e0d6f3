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
    private final ParseMemory.@Nullable Account account;
    private @Nullable Object result;
    private @Nullable AttuneException refusal;

    private ParseMeter(ParseMemory.@Nullable Account account) {
        this.account = account;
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
        ParseMemory shared = findMemory();
        if (shared == null || isExempt()) return operation.get();

        try (ParseMeter meter = new ParseMeter(shared.open())) {
            T value = meter.run(operation);
            meter.result = retained.apply(value);
            return value;
        }
    }

    /** Runs operations that must not be refused, such as the delivery of a release. The caller counts the results, or drops them at once. */
    public static <T> T exempt(Supplier<T> operations) {
        try (ParseMeter meter = new ParseMeter(null)) {
            return meter.run(operations);
        }
    }

    /** Refuses a long text before a parser, which may read all of it first, reports any memory. */
    static void admit(long textBytes) {
        ParseMemory shared = findMemory();
        if (shared != null && !isExempt()) shared.admit(textBytes);
    }

    static boolean isExempt() {
        ParseMeter meter = CURRENT.get();
        return meter != null && meter.account == null;
    }

    /** Counts memory that the current operation is about to allocate. */
    public static void count(long bytes) {
        ParseMeter meter = CURRENT.get();
        if (meter == null || meter.account == null) return;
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
        if (account != null) account.close(result);
    }
}
