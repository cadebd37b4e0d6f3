package dev.attune.services.base.cluster;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import java.util.function.Function;

/**
 * The number of each release's data format. A member announces its own in its record. The cluster stores the one that a release must know to
 * open its data, so every replica, log snapshot and backup has it too.
 */
public final class DataFormat {
    /** The format of this release. */
    public static final int CURRENT = 10;

    /** The format of the last release, which is the only one whose nodes can run beside this one. */
    public static final int LAST_RELEASE = 9;

    /** The name of the last release, for messages. */
    public static final String LAST_RELEASE_NAME = "5a8315237";

    /** Holds the cluster's format, in decimal. */
    public static final Bytes KEY = SystemKeys.of("cluster/format");

    private DataFormat() {}

    /** Returns the cluster's format; 0 if none is stored. */
    public static int read(Function<KeyRange, List<KeyValue>> store) {
        return store.apply(KeyRange.key(KEY)).stream()
                .mapToInt(each -> Integer.parseInt(each.value().toUtf8()))
                .findFirst()
                .orElse(0);
    }
}
