package dev.attune.services.autopilot;

import dev.attune.access.Principal;
import java.util.List;

/** Lists the decisions of tuning policies. Thread-safe; blocks. */
@FunctionalInterface
public interface Decisions {
    /** Returns the newest decisions that the caller may see, without those that proposed no change. */
    List<Decided> newest(Principal caller, String environment, String application);
}
