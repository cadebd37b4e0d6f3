package dev.attune.config.instance;

import dev.attune.config.record.Records;
import dev.attune.config.release.Lookup;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The latest rejection of a published release in an application. It outlives the instance, because the next instance to start gets the same
 * release.
 *
 * @param overlays the overlays in which the instance looks for the file, in order
 */
public record StoredRejection(List<String> overlays, String file, long release, String reason) {
    private static final String FOLDER = "rejection/";

    public StoredRejection {
        overlays = List.copyOf(overlays);
    }

    /** Returns the first release that an instance rejects. */
    public static Optional<StoredRejection> find(InstanceRecord instance) {
        for (Map.Entry<String, InstanceRecord.State> each : instance.states().entrySet())
            if (!each.getValue().applied() && instance.offered().containsKey(each.getKey()))
                return Optional.of(new StoredRejection(
                        Lookup.order(instance.spec().cluster(), instance.spec().dataCentre()),
                        each.getKey(),
                        each.getValue().release(),
                        each.getValue().reason()));
        return Optional.empty();
    }

    /** Returns whether this is the rejection of a release. */
    public boolean isOf(Coordinate address, long number) {
        return release == number && file.equals(address.file()) && overlays.contains(address.cluster());
    }

    public static Bytes key(InstanceScope application) {
        return SystemKeys.of(FOLDER + application.toPrefix());
    }

    public static KeyRange range(InstanceScope scope) {
        return KeyRange.prefix(key(scope));
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static StoredRejection decode(Bytes stored) {
        return Records.read(stored, StoredRejection.class);
    }
}
