package dev.attune.server.membership;

import dev.attune.consensus.MemberId;
import dev.attune.services.base.cluster.Member;
import dev.attune.transport.AddressBook;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The addresses of the members: given by the command line or the cluster that was joined, then by the records in the store. */
public final class AddressTable implements AddressBook {
    private final Map<MemberId, Member> members = new ConcurrentHashMap<>();

    /** Adds or updates a member. An empty API address keeps the known one. */
    public void learn(Member member) {
        members.merge(
                member.id(),
                member,
                (old, fresh) -> fresh.apiAddress().isEmpty()
                        ? new Member(fresh.id(), fresh.peerAddress(), old.apiAddress(), old.placement())
                        : fresh);
    }

    public Optional<Member> find(MemberId id) {
        return Optional.ofNullable(members.get(id));
    }

    public void forget(MemberId id) {
        members.remove(id);
    }

    public List<Member> all() {
        return members.values().stream()
                .sorted(java.util.Comparator.comparing(Member::id))
                .toList();
    }

    @Override
    public Optional<InetSocketAddress> addressOf(MemberId member) {
        return find(member).map(found -> Member.parse(found.peerAddress()));
    }

    /** Adds a member that another node reported, unless it is already known. */
    void learnIfUnknown(Member member) {
        members.putIfAbsent(member.id(), member);
    }
}
