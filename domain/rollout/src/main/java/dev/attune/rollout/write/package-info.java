/**
 * Decides a checked write from the votes and reports of the instances. This page explains the whole protocol, including the parts that other
 * modules carry out.
 *
 * <h2>The steps</h2>
 *
 * <ol>
 *   <li><b>Vote.</b> The writer's node sends the planned releases to the members, and names those that do not respond. Each node sends {@code PREPARE} to the
 *       instances whose files would change, and collects their responses in a {@link dev.attune.rollout.write.NodeVotes}. The writer's node
 *       adds up these tallies in a {@link dev.attune.rollout.write.WriteDecision}. One rejection refuses the write. Nothing is stored so far.
 *   <li><b>Switch.</b> One transaction makes the releases current and locks their files. A lock names the release with the write and the
 *       release without it. While it exists, the write is <i>open</i>. Each node sends its instances the update, and then {@code COMMIT}.
 *   <li><b>Decision.</b> When the instances have reported, a second transaction removes the locks. After a failure, it also restores the
 *       earlier releases. Only then does the writer hear the outcome.
 * </ol>
 *
 * <p>Votes and reports stay in memory. If reports are late, a restart is needed or the writer's node fails, the locks pass to a rollout. That
 * is stored, so any leader can finish it. It asks the instances again, and decides by the same {@link dev.attune.rollout.rules.FleetRules}.
 *
 * <h2>Receipts</h2>
 *
 * <p>Writes of different files overlap, and an instance may be asked about one of them much later, by another node. Four invariants make sure
 * that its report is still about that write:
 *
 * <ol>
 *   <li><b>An open write has one id.</b> Every node computes it from the two releases of the lock ({@code LockedFile}). It stays the same when
 *       a rollout takes over, and when a write of other keys is merged into the file.
 *   <li><b>Both ends know which open writes an instance has.</b> Each update lists their ids, and a client repeats its last list when it
 *       reconnects.
 *   <li><b>An update brings a running instance at most one open write.</b> An instance that has missed updates first gets the state without
 *       the open writes that it lacks, and then each of them ({@code View.catchUp}). Decided writes may share an update.
 *   <li><b>A report is the result of the update that brought the write.</b> The client keeps that result as a receipt while the write is open
 *       ({@code Participation}), and {@code COMMIT} names the id. A process that started with a checked write abstains, because it may be the
 *       successor of one that died of it. The statuses of files and keys are only for display.
 * </ol>
 *
 * <p>For example, an instance reconnects after the open writes A and B and the immediate write C. It gets C, then A, then B. If it fails on A,
 * its receipts say that A failed and B was applied, however often and in whichever order it is asked.
 *
 * <p>HTTP participants have no receipts. {@link dev.attune.rollout.write.ResultInference} infers their results.
 *
 * <h2>What cannot be known</h2>
 *
 * <p>An unreachable instance does not vote. Silence looks like a crash, so it can roll back a good value. An instance can fail after it has
 * confirmed. A timer therefore only limits waiting, and never stands for a response.
 */
@NullMarked
package dev.attune.rollout.write;

import org.jspecify.annotations.NullMarked;
