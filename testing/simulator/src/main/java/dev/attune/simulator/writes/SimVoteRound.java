package dev.attune.simulator.writes;

import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.write.NodeTally;
import dev.attune.rollout.write.NodeVotes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hosts the {@link NodeVotes} of one write on one node. */
final class SimVoteRound {
    private static final long NEWS_MILLIS = 250;

    private final VotingNode node;
    private final long number;
    private final Proposal proposal;
    private final NodeVotes<VoterSession> votes = new NodeVotes<>();
    private final List<VoterSession> unasked = new ArrayList<>();
    private long commitRevision = Long.MAX_VALUE;
    private boolean reportsRequested;
    // Null while the writer's node has no request open.
    private @Nullable Consumer<NodeTally> waiting;
    private long seenVersion;

    /** A release, and the revision at which it was planned. */
    record Proposal(SimFile.Release release, long revision) {}

    SimVoteRound(VotingNode node, long number, Proposal proposal) {
        this.node = node;
        this.number = number;
        this.proposal = proposal;
        node.listSessions(proposal.release().file()).forEach(this::ask);
        sendDue();
    }

    void join(VoterSession session) {
        if (votes.isPublished() || !session.reads(proposal.release().file())) return;
        votes.joined(session.instance());
        ask(session);
        sendDue();
    }

    private void ask(VoterSession session) {
        votes.asked(session, session.instance());
        unasked.add(session);
    }

    void commit(long revision) {
        commitRevision = revision;
        votes.published();
        sendDue();
    }

    /** Sends each directive once the node has applied its revision. */
    void sendDue() {
        if (node.revision() < proposal.revision() || reportsRequested) return;
        reportsRequested =
                node.revision() >= commitRevision || node.heads().stream().anyMatch(each -> each.lock() == number);
        if (reportsRequested) {
            votes.published();
            sendToAll(Directive.Kind.COMMIT);
            return;
        }
        for (VoterSession each : unasked)
            each.requestVote(createDirective(Directive.Kind.PREPARE, NodeVotes.VOTE_STEP), proposal.release());
        unasked.clear();
    }

    void record(Consumer<NodeVotes<VoterSession>> event) {
        event.accept(votes);
        if (votes.hasNews(seenVersion)) respond();
    }

    /** Responds when there is news since that version, or else after a short time. */
    void awaitNews(long version, Consumer<NodeTally> response) {
        seenVersion = version;
        waiting = response;
        if (votes.hasNews(version)) respond();
        else
            node.after(NEWS_MILLIS, () -> {
                if (response.equals(waiting)) respond();
            });
    }

    private void respond() {
        if (waiting != null)
            waiting.accept(
                    votes.toTally(node.listReconnecting(proposal.release().file())));
        waiting = null;
    }

    void close() {
        if (!votes.isPublished()) sendToAll(Directive.Kind.ABORT);
    }

    private void sendToAll(Directive.Kind kind) {
        for (VoterSession each : votes.listVoters()) each.direct(createDirective(kind, NodeVotes.LAST_STEP), true);
    }

    private Directive createDirective(Directive.Kind kind, long step) {
        return new Directive(kind, number, step, node.revision(), RestartScope.NONE);
    }
}
