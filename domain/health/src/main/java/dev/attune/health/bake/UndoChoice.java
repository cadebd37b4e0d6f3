package dev.attune.health.bake;

import java.util.OptionalLong;

/**
 * Whether the traffic calls for the automatic undo of a write. The write itself or a deployment can still speak against it.
 *
 * @param objection why there is no such write, as the end of a sentence with "because"; otherwise empty
 */
public record UndoChoice(OptionalLong write, String objection) {
    static UndoChoice of(long write) {
        return new UndoChoice(OptionalLong.of(write), "");
    }

    static UndoChoice refuse(String objection) {
        return new UndoChoice(OptionalLong.empty(), objection);
    }
}
