package dev.attune.services.base.keyspace;

import dev.attune.config.record.Records;
import dev.attune.http.Preconditions;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A stored value that an attempt of a {@linkplain Transactions transaction} replaces or removes. The read checks the request's
 * {@link Preconditions}, and the commit requires that the key is still as it was read. After a conflict, the next attempt checks them again.
 */
public final class EditedValue<T> {
    private final StoreView view;
    private final Compare unchanged;
    private final @Nullable T value;

    private EditedValue(StoreView view, Bytes key, Function<Bytes, T> decoder, @Nullable T otherwise) {
        Optional<KeyValue> stored = view.get(key);
        this.view = view;
        this.unchanged =
                Compare.modRevisionIs(key, stored.map(KeyValue::modRevision).orElse(0L));
        this.value = stored.isPresent() ? decoder.apply(stored.get().value()) : otherwise;
        Preconditions.require(value == null ? null : tagOf(value));
    }

    /** Reads an element of a list, which may not exist. */
    public static <T> EditedValue<T> read(StoreView view, Bytes key, Function<Bytes, T> decoder) {
        return new EditedValue<>(view, key, decoder, null);
    }

    /** Reads settings, which have defaults until they are stored. */
    public static <T> EditedValue<T> read(StoreView view, Bytes key, Function<Bytes, T> decoder, T defaults) {
        return new EditedValue<>(view, key, decoder, defaults);
    }

    /** Returns the tag by which an update names a value. Equal values have equal tags, on every node. */
    public static String tagOf(Object value) {
        return Preconditions.tagOf(Records.write(value));
    }

    public Optional<T> find() {
        return Optional.ofNullable(value);
    }

    /** Returns a value that has defaults. */
    public T get() {
        return find().orElseThrow();
    }

    /** Writes, and returns the new revision. */
    public long commit(Operation... writes) {
        return commit(List.of(), List.of(writes));
    }

    /** Writes under further conditions, and returns the new revision. */
    public long commit(List<Compare> conditions, List<Operation> writes) {
        List<Compare> all = new ArrayList<>(conditions);
        all.add(unchanged);
        return view.commit(all, writes);
    }
}
