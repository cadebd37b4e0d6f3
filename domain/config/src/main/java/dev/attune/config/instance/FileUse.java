package dev.attune.config.instance;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;

/**
 * Says that an application has recently read a file of an application. Imports are in the files, but only the nodes see who reads feature flags,
 * or a shared file through a compatibility API.
 *
 * @param owner the application that has the file
 * @param reader the reading application; empty for the bare fact that a token reads flags through OFREP or flagd
 * @param token the name of that token; empty if the reader's instances read the file themselves
 */
public record FileUse(String environment, String owner, String file, String reader, String token) {
    private static final String FOLDER = "file-use/";

    /** The range of all uses. */
    public static final KeyRange ALL = KeyRange.prefix(SystemKeys.of(FOLDER));

    /** A use, and when a node last saw it, in epoch milliseconds. */
    public record Stored(FileUse use, long timeMillis) {
        public static Stored decode(KeyValue stored) {
            return Records.read(stored.value(), Stored.class);
        }
    }

    /** Returns the range of the uses by the applications of a scope. A use without a reader counts as its owner's. */
    public static KeyRange range(InstanceScope scope) {
        return KeyRange.prefix(SystemKeys.of(FOLDER + scope.toPrefix()));
    }

    public Bytes key() {
        return SystemKeys.of(FOLDER + environment + "/" + (reader.isEmpty() ? owner + "/" : reader + "/" + owner) + "/"
                + token
                + (file.equals(FlagSources.FILE) ? "" : "/" + Names.toSegment(file)));
    }
}
