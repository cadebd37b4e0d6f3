package dev.attune.rollout.write;

import java.util.Map;
import java.util.Set;

/**
 * The nodes and applications that may have voters of a write. Each node announces its own, a moment after they have connected.
 *
 * @param nodes the other nodes to ask, each with the applications that it has announced
 * @param applications the announced applications, also those of this node, of its process before a restart, and of a node that has just
 *     stopped or was removed. One of them without a connected voter is reconnecting
 * @param unreachable the applications of members that have lost their leases. They are not waited for
 * @param down those of the nodes that have failed to respond before. A write waits only for the applications that they have announced
 */
public record VoterRoster(
        Map<String, Set<String>> nodes, Set<String> applications, Set<String> unreachable, Set<String> down) {}
