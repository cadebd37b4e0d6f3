package dev.attune.services.instances;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.auth.Callers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Voting instances without a connection, whose reports a test makes. */
public final class ReportingInstances {
    private final InstanceDirectory directory;
    private final Map<InstanceSpec, InstanceRegistry.Entry> joined = new HashMap<>();

    public ReportingInstances(InstanceDirectory directory) {
        this.directory = directory;
    }

    /** Offers an instance a release, and registers it if it is new. */
    public InstanceRegistry.Entry offer(InstanceSpec instance, String file, long release) {
        InstanceRegistry.Entry entry = joined.computeIfAbsent(
                instance, spec -> directory.local().joined(Callers.administrator("test"), spec, Set.of(), true));
        FileContent content = new FileContent(file, "default", release, 1, "0".repeat(64), Bytes.EMPTY, null);
        entry.offered(new ConfigUpdate(1, true, List.of(content), List.of()));
        return entry;
    }

    /** Offers an instance the release of a state, which it then reports. */
    public void report(InstanceSpec instance, ClientFrame.FileState state) {
        offer(instance, state.file(), state.release()).report(List.of(state), List.of());
    }
}
