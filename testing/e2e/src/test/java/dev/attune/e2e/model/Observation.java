package dev.attune.e2e.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the product shows after a step.
 *
 * @param declaredPool the value to which the policy would return
 * @param canaries the instances that a rollout has reached, if the step started one
 * @param rows the rows of the history that the step can have added or changed
 */
record Observation(
        Response response, Map<Instance, Content> served, int declaredPool, Set<Instance> canaries, List<Row> rows) {
    static final Observation NONE = new Observation(Response.OK, Map.of(), 0, Set.of(), List.of());

    /** Returns a content with the order in which the stable versions now have their keys. */
    Content stableOrder(Layers layers) {
        Content content = Content.EMPTY;
        for (Map.Entry<Instance, Content> each : served.entrySet())
            if (layers.listAbove(each.getKey()).isEmpty())
                content = content.with(each.getValue().values());
        return content;
    }

    /** A row of the history, with the number of the step that wrote it and the keys that it lists. */
    record Row(int step, Write.State state, Set<Key> keys, boolean undone) {}
}
