package dev.attune.autopilot.wiring;

import dev.attune.services.node.autopilot.Autopilot;
import dev.attune.services.node.autopilot.AutopilotProvider;

/** The entry point of this module. */
public final class DefaultAutopilotProvider implements AutopilotProvider {
    @Override
    public Autopilot create(Host host, Sources sources) {
        return new AutopilotWiring(host, sources);
    }
}
