package dev.attune.services.node.upgrade;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.problems.ProblemScope;

/**
 * Tells the operator what the migration changed, or what behaves differently now. The names are stored. The text reaches the log, the doctor
 * and chat channels, so it must not quote a value.
 *
 * @param scope who may see it
 * @param subject identifies the note, such as {@code policy prod/orders/pool}
 * @param what what happened, and why, in full sentences
 * @param next the action that reverses or resolves it, with its command
 */
public record UpgradeNote(ProblemScope scope, String subject, String what, String next) {
    private static final String FOLDER = "upgrade-note/";

    static final KeyRange ALL = KeyRange.prefix(SystemKeys.of(FOLDER));

    Bytes key() {
        return SystemKeys.join(FOLDER, subject);
    }
}
