package dev.attune.cli.output;

import dev.attune.api.instances.UnreachableNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the nodes whose instances a response lacks. */
public final class UnreachableNodeText {
    private UnreachableNodeText() {}

    /** Returns one warning for each node. Null means that all nodes responded. */
    public static List<String> describe(@Nullable List<UnreachableNode> nodes) {
        if (nodes == null) return List.of();
        return nodes.stream()
                .map(each ->
                        "warning: node " + each.node() + " is unreachable. The status of its instances is unknown ("
                                + each.instances() + " at its last report).")
                .toList();
    }
}
