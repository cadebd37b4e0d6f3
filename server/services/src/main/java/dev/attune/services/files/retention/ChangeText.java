package dev.attune.services.files.retention;

import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeState;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The content that an open or rejected change has for one file, and its key in the store. */
record ChangeText(String change, boolean open, Coordinate file, Bytes key, Bytes content) {
    /** Reads the contents of the selected files one at a time. Blocks. */
    static void forEachUnreleased(
            KeyspaceClient store, String environment, Predicate<Coordinate> selected, Consumer<ChangeText> visitor) {
        store.each(Change.all(environment), Integer.MAX_VALUE, ReadLevel.STALE, each -> {
            Change change = Change.decode(each.value());
            if (change.state() == ChangeState.RELEASED) return;
            for (int i = 0; i < change.edits().size(); i++) {
                Coordinate file = change.file(environment, change.edits().get(i));
                if (selected.test(file))
                    store.one(Change.textKey(environment, change.id(), i), ReadLevel.STALE)
                            .ifPresent(text -> visitor.accept(new ChangeText(
                                    change.id(), change.state().isOpen(), file, text.key(), text.value())));
            }
        });
    }
}
