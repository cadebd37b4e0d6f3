package dev.attune.services.files.tuned;

import dev.attune.config.layers.KeySet;
import dev.attune.config.release.TunedValues;
import dev.attune.config.release.TxnAttachments;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an edit does to the tuned values of its file.
 *
 * @param merged its content with the tuned values that stay; null if that needs none
 * @param kept the keys whose tuned values replace those of the edit
 * @param record further writes, which are made even if the edit causes no release
 * @param values what the release stores; null for an edit without a content
 * @param redeclared the keys that change even if the text stays the same
 */
public record TuningEffect(
        @Nullable Bytes merged,
        List<TunedKey> kept,
        TxnAttachments record,
        @Nullable TunedValues values,
        KeySet redeclared) {
    public static final TuningEffect NONE =
            new TuningEffect(null, List.of(), TxnAttachments.NOTHING, null, KeySet.NONE);

    public TuningEffect with(Operation write) {
        return new TuningEffect(merged, kept, record.with(write), values, redeclared);
    }

    TuningEffect keeping(@Nullable Bytes content, List<TunedKey> keys) {
        return new TuningEffect(content, keys, record, values, redeclared);
    }
}
