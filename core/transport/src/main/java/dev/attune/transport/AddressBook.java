package dev.attune.transport;

import dev.attune.consensus.MemberId;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Provides the peer addresses of members. It is called on a transport thread for every connection attempt and must not
 * block, so it leaves host names unresolved.
 */
@FunctionalInterface
public interface AddressBook {
    /** Returns the member's address, or empty if it is unknown. Calls to the member then fail with UNAVAILABLE. */
    Optional<InetSocketAddress> addressOf(MemberId member);
}
