/**
 * What a rollback restores, and what it stops. A rollback states its {@link dev.attune.services.write.undo.RollbackIntent}, and is otherwise an
 * ordinary write.
 *
 * <ul>
 *   <li>An <b>undo</b> reverses all keys of one write, and nothing else. A row of the history, a change request and a completed rollout are
 *       undone in this way. An abort is the same edit, computed in advance as the other side of the rollout's lock.
 *   <li><b>Going back</b> to a release or a time restores that state, and stops the rollouts that began later.
 * </ul>
 */
@NullMarked
package dev.attune.services.write.undo;

import org.jspecify.annotations.NullMarked;
