package dev.attune.workflows.apply;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.stops.Intent;

/** One source of one environment, and what a request says about the effect of its files. */
public record SourceRef(String environment, String name, Intent intent) {
    public SourceRef(String environment, String name) {
        this(environment, name, Intent.NONE);
    }

    public SourceRef {
        Names.require("environment", environment);
        Names.require("source", name);
    }

    SourceRef withIntent(Intent other) {
        return new SourceRef(environment, name, other);
    }

    /** Returns the file at {@code application/cluster/file}, or fails with {@code INVALID_ARGUMENT}. */
    Coordinate file(String path) {
        String[] parts = path.split("/", 3);
        if (parts.length < 3) throw FileRequests.invalid("path: too short (expected: application/cluster/file)");
        return FileRequests.checked(() -> new Coordinate(environment, parts[0], parts[1], parts[2]));
    }

    /** Returns a key, or a prefix of keys, under which the source tracks its changes. */
    Bytes changeKey(String suffix) {
        return SystemKeys.of("apply/change/" + this + "/" + suffix);
    }

    /** Returns the key of the commit that the source has applied last. */
    Bytes commitKey() {
        return SystemKeys.of("apply/commit/" + this);
    }

    @Override
    public String toString() {
        return environment + "/" + name;
    }
}
