package dev.attune.workflows.bake;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.workflows.history.TracedWrite;
import java.util.function.Consumer;

/** What the bake times of all applications share. The last three take effect at the end of the round. */
record BakeContext(
        TrafficSource traffic,
        AutomaticUndo undo,
        Consumer<Operation.Put> store,
        Consumer<Bytes> delete,
        Consumer<TracedWrite> clear) {}
