package dev.attune.spring.dryrun;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An object that exists only in a dry run. A real collection can hold it, but cannot compare or print it. Not thread-safe. */
final class SimulatedObject {
    final Class<?> type;
    final Map<Field, Object> fields = new HashMap<>();
    /** The part in which Spring sets its properties; null if Spring does not manage the object. */
    @Nullable SimulationTrace configuredIn;
    /** Whether a framework may have set its remaining reference fields. */
    boolean injected;

    /** Set for a stand-in, which is an object whose fields are unknown. The type {@code Object} means that its class is unknown too. */
    @Nullable StandIn standIn;

    /** Set for a stand-in that represents a proxy. */
    @Nullable CallAdvice advice;

    /** @param content supplies the values that escape together with the stand-in */
    record StandIn(String label, Supplier<List<Object>> content, CallModel methods) {}

    SimulatedObject(Class<?> type) {
        this.type = type;
    }

    SimulatedObject(Class<?> type, StandIn standIn) {
        this.type = type;
        this.standIn = standIn;
    }

    /** Returns whether type checks can be decided for a value. */
    static boolean hasKnownType(Object value) {
        return value != SpecialValue.UNKNOWN && !(isStandIn(value) && SimulatedHeap.typeOf(value) == Object.class);
    }

    static boolean isStandIn(Object value) {
        return value instanceof SimulatedObject object && object.standIn != null;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        throw new UndecidableException();
    }

    @Override
    public int hashCode() {
        throw new UndecidableException();
    }

    @Override
    public String toString() {
        throw new UndecidableException();
    }
}
