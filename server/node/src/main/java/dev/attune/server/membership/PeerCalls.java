package dev.attune.server.membership;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.MembershipChange;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.server.state.HashTrail;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.store.StateHash;
import dev.attune.transport.PeerTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The RPCs between members other than those of the log. A request is one byte for its kind, followed by its fields. A
 * former leader responds with NOT_LEADER; nothing is forwarded twice.
 */
public final class PeerCalls {
    /** The transport service of these calls. */
    static final int SERVICE = 32;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int WRITE = 1;
    private static final int KEEP_ALIVE = 2;
    private static final int REMAINING = 3;
    private static final int CHANGE = 4;
    private static final int TRANSFER = 5;
    private static final int MARKS = 6;
    private static final int MEMBERS = 7;
    private static final int STANDING = 8;
    private static final int HEALTH = 9;

    private final PeerTransport transport;

    public PeerCalls(PeerTransport transport) {
        this.transport = transport;
    }

    /** Handles the calls of other members. */
    public interface PeerCallHandler {
        /** Proposes a command on this member, without forwarding it. */
        CompletableFuture<byte[]> propose(byte[] command);

        CompletableFuture<Long> keepAlive(long leaseId);

        CompletableFuture<Long> remaining(long leaseId);

        CompletableFuture<Void> change(MembershipChange change);

        CompletableFuture<Void> transfer(MemberId to);

        List<HashTrail.Mark> marks();

        /** Every member whose addresses are known here. */
        List<Member> members();

        /** Returns this member's view of another. */
        PeerView viewOf(MemberId of);

        MemberHealth health();
    }

    /** @param readers run the health call, which waits while a transaction is applied */
    public void serve(PeerCallHandler answers, Executor readers) {
        transport.serve(SERVICE, (from, message) -> answer(answers, new Decoder(message), readers));
    }

    /** Serves only the health call, for a witness. */
    public void serveHealth(Supplier<MemberHealth> health) {
        transport.serve(
                SERVICE,
                (from, message) -> new Decoder(message).byteValue() == HEALTH
                        ? CompletableFuture.completedFuture(HealthCodec.encode(health.get()))
                        : CompletableFuture.failedFuture(
                                new AttuneException(ErrorCode.UNAVAILABLE, "This member is a witness.")));
    }

    public CompletableFuture<byte[]> write(MemberId to, byte[] command) {
        return call(to, new Encoder(command.length + 1).byteValue(WRITE).raw(command, 0, command.length));
    }

    public CompletableFuture<Long> keepAlive(MemberId to, long leaseId) {
        return call(to, new Encoder().byteValue(KEEP_ALIVE).fixed64(leaseId)).thenApply(PeerCalls::number);
    }

    public CompletableFuture<Long> remaining(MemberId to, long leaseId) {
        return call(to, new Encoder().byteValue(REMAINING).fixed64(leaseId)).thenApply(PeerCalls::number);
    }

    CompletableFuture<Void> change(MemberId to, MembershipChange change) {
        int kind = switch (change) {
            case MembershipChange.AddLearner _ -> 1;
            case MembershipChange.Promote _ -> 2;
            case MembershipChange.Remove _ -> 3;
            case MembershipChange.AddWitness _ -> 4;
        };
        Encoder request = new Encoder().byteValue(CHANGE).byteValue(kind);
        return call(to, request.text(change.member().value())).thenApply(done -> null);
    }

    CompletableFuture<Void> transfer(MemberId leader, MemberId to) {
        return call(leader, new Encoder().byteValue(TRANSFER).text(to.value())).thenApply(done -> null);
    }

    CompletableFuture<List<HashTrail.Mark>> marks(MemberId to) {
        return call(to, new Encoder().byteValue(MARKS)).thenApply(PeerCalls::readMarks);
    }

    public CompletableFuture<List<Member>> members(MemberId to) {
        return call(to, new Encoder().byteValue(MEMBERS)).thenApply(PeerCalls::readMembers);
    }

    /** Fetches the view that {@code to} has of {@code of}. */
    CompletableFuture<PeerView> viewOf(MemberId to, MemberId of) {
        return call(to, new Encoder().byteValue(STANDING).text(of.value())).thenApply(PeerCalls::readPeerView);
    }

    CompletableFuture<MemberHealth> health(MemberId to) {
        return call(to, new Encoder().byteValue(HEALTH)).thenApply(HealthCodec::decode);
    }

    private CompletableFuture<byte[]> call(MemberId to, Encoder request) {
        return transport.call(to, SERVICE, request.toArray(), TIMEOUT);
    }

    private static CompletableFuture<byte[]> answer(PeerCallHandler answers, Decoder in, Executor readers) {
        int kind = in.byteValue();
        return switch (kind) {
            case WRITE -> answers.propose(in.rest());
            case KEEP_ALIVE -> answers.keepAlive(in.fixed64()).thenApply(PeerCalls::number);
            case REMAINING -> answers.remaining(in.fixed64()).thenApply(PeerCalls::number);
            case CHANGE -> answers.change(readChange(in)).thenApply(done -> new byte[0]);
            case TRANSFER -> answers.transfer(new MemberId(in.text())).thenApply(done -> new byte[0]);
            case MARKS -> CompletableFuture.completedFuture(write(answers.marks()));
            case MEMBERS -> CompletableFuture.completedFuture(writeMembers(answers.members()));
            case STANDING -> CompletableFuture.completedFuture(writePeerView(answers.viewOf(new MemberId(in.text()))));
            case HEALTH -> CompletableFuture.supplyAsync(() -> HealthCodec.encode(answers.health()), readers);
            default ->
                throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "call kind: " + kind + " (expected: 1..9)");
        };
    }

    private static MembershipChange readChange(Decoder in) {
        int kind = in.byteValue();
        MemberId member = new MemberId(in.text());
        return switch (kind) {
            case 1 -> new MembershipChange.AddLearner(member);
            case 2 -> new MembershipChange.Promote(member);
            case 3 -> new MembershipChange.Remove(member);
            case 4 -> new MembershipChange.AddWitness(member);
            default -> throw new MalformedException("change kind: " + kind + " (expected: 1..4)");
        };
    }

    private static byte[] write(List<HashTrail.Mark> marks) {
        Encoder out = new Encoder(marks.size() * 24).varint(marks.size());
        for (HashTrail.Mark mark : marks)
            out.fixed64(mark.index())
                    .fixed64(mark.hash().high())
                    .fixed64(mark.hash().low());
        return out.toArray();
    }

    private static List<HashTrail.Mark> readMarks(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        int count = in.count(24);
        List<HashTrail.Mark> marks = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            marks.add(new HashTrail.Mark(in.fixed64(), new StateHash(in.fixed64(), in.fixed64())));
        return marks;
    }

    private static byte[] writeMembers(List<Member> members) {
        Encoder out = new Encoder().varint(members.size());
        for (Member each : members)
            out.text(each.id().value()).text(each.peerAddress()).text(each.apiAddress());
        return out.toArray();
    }

    private static List<Member> readMembers(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        int count = in.count(3);
        List<Member> members = new ArrayList<>(count);
        for (int i = 0; i < count; i++) members.add(new Member(new MemberId(in.text()), in.text(), in.text()));
        return members;
    }

    private static byte[] writePeerView(PeerView view) {
        return new Encoder()
                .byteValue(view.takesPart() ? 1 : 0)
                .text(view.leader().map(MemberId::value).orElse(""))
                .text(view.peerAddress())
                .toArray();
    }

    private static PeerView readPeerView(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        boolean takesPart = in.byteValue() == 1;
        String leader = in.text();
        return new PeerView(
                takesPart, leader.isEmpty() ? Optional.empty() : Optional.of(new MemberId(leader)), in.text());
    }

    private static byte[] number(Long value) {
        return new Encoder().fixed64(value).toArray();
    }

    private static Long number(byte[] bytes) {
        return new Decoder(bytes).fixed64();
    }
}
