package dev.attune.client.signal;

import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.FlagVersion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request, message or job. Its outcome and duration count for the flag variants that it evaluates, if its user got them at random. The
 * Spring Boot starter marks work itself. Thread-safe.
 *
 * <pre>{@code
 * try (FlagWork work = FlagWork.begin()) {
 *     handle(order);
 *     work.succeed();
 * }
 * }</pre>
 */
public final class FlagWork implements AutoCloseable {
    private static final ThreadLocal<@Nullable FlagWork> CURRENT = new ThreadLocal<>();
    // Makes the order of the users' hashes independent of their variants.
    private static final int MIXER = 0x9e3779b9;

    private final long begunNanos = System.nanoTime();
    private final @Nullable FlagWork outer;
    // Guarded by this.
    private final List<Assignment> assignments = new ArrayList<>();
    private boolean ended;
    private volatile boolean succeeded;

    /** The variant is empty if the work does not count for the flag. */
    private record Assignment(FlagCounter counter, FlagVersion version, String variant, int user) {}

    private FlagWork(@Nullable FlagWork outer) {
        this.outer = outer;
    }

    /** Begins work on the calling thread, which must close it. Nested work takes the evaluations until it is closed. */
    public static FlagWork begin() {
        FlagWork work = new FlagWork(CURRENT.get());
        CURRENT.set(work);
        return work;
    }

    /** Begins work that belongs to no thread. For frameworks, which finish it with {@link #end}. */
    public static FlagWork beginDetached() {
        return new FlagWork(null);
    }

    /** Returns the work of the calling thread, or null for none. */
    public static @Nullable FlagWork current() {
        return CURRENT.get();
    }

    /** Marks the work as done. Also call it if the caller was at fault, as with the HTTP status 404. */
    public void succeed() {
        succeeded = true;
    }

    /** Ends the work. It has failed unless {@link #succeed} was called. */
    @Override
    public void close() {
        detach();
        end(!succeeded);
    }

    /** Separates the work from the calling thread without ending it. For frameworks. */
    public void detach() {
        // Nested work that nobody has closed must not stay on a pooled thread.
        for (FlagWork each = CURRENT.get(); each != null; each = each.outer) if (equals(each)) CURRENT.set(outer);
    }

    /** Returns whether this work began after another. For frameworks. */
    public boolean isNewerThan(FlagWork other) {
        return begunNanos - other.begunNanos > 0;
    }

    /** Returns whether the outcome would count for any variant. For frameworks. */
    public synchronized boolean hasVariants() {
        return !assignments.isEmpty();
    }

    /** Counts the work. Any thread may call this, and only the first call counts. For frameworks. */
    public synchronized void end(boolean failed) {
        if (ended) return;
        ended = true;
        long nanos = assignments.isEmpty() ? 0 : System.nanoTime() - begunNanos;
        for (Assignment each : assignments)
            if (!each.variant.isEmpty())
                each.counter.countWork(each.version, each.variant, each.user * MIXER, failed, nanos);
    }

    /**
     * Records a variant that was assigned at random. Work that evaluates a flag for several users, or gets several variants of it, does not
     * count for that flag, because its outcome belongs to none of them. Internal: the OpenFeature provider calls it.
     */
    public synchronized void addVariant(FlagCounter counter, FlagVersion version, String variant, int user) {
        for (int i = 0; i < assignments.size(); i++) {
            Assignment known = assignments.get(i);
            if (!known.version.flag().equals(version.flag())) continue;
            if (known.user != user || !known.variant.equals(variant))
                assignments.set(i, new Assignment(counter, version, "", user));
            return;
        }
        if (assignments.size() < FlagReport.VARIANTS_MAX)
            assignments.add(new Assignment(counter, version, variant, user));
    }
}
