package dev.attune.services.node.autopilot;

import dev.attune.access.Principal;
import dev.attune.api.tuning.PolicyInfo;
import java.util.List;

/** Lists the tuning policies that wait for a person. Thread-safe; blocks. */
@FunctionalInterface
public interface Proposals {
    /** Returns the waiting policies of an environment that the caller may see. */
    List<PolicyInfo> waiting(Principal caller, String environment);
}
