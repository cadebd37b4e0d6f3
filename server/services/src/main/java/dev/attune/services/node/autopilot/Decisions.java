package dev.attune.services.node.autopilot;

import dev.attune.access.Principal;
import dev.attune.api.tuning.KeyTimeline;
import dev.attune.model.config.Coordinate;
import java.util.List;

/** Lists the decisions of tuning policies. Thread-safe; blocks. */
public interface Decisions {
    /** Returns the newest decisions that the caller may see, without those that proposed no change. */
    List<Decided> newest(Principal caller, String environment, String application);

    /** Returns the decisions about a key and their outcomes, unless they made a release. The limit is for each policy. */
    List<KeyTimeline.Entry> listOfKey(Principal caller, Coordinate file, String key, int limit);
}
