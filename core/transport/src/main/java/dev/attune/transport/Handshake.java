package dev.attune.transport;

import dev.attune.consensus.MemberId;
import dev.attune.transport.wire.Frame;
import dev.attune.transport.wire.Hello;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Creates and verifies the hello frames that both sides exchange before any other traffic. */
final class Handshake {
    /** The time for TCP, TLS and the hello. They take three round trips, and longer on a host that is short of CPU time. */
    static final long MILLIS_MAX = 5_000;

    static final int PROTOCOL = 1;
    private static final int SAN_DNS_NAME = 2;

    private final PeerOptions options;

    Handshake(PeerOptions options) {
        this.options = options;
    }

    Frame hello(MemberId to) {
        return hello(to, options.clusterId());
    }

    /** Returns the last frame for a node of another cluster. It omits the cluster id, with which that node could pose as a member. */
    Frame refusal(MemberId to) {
        return hello(to, "");
    }

    private Frame hello(MemberId to, String clusterId) {
        return Frame.newBuilder()
                .setHello(Hello.newBuilder()
                        .setProtocol(PROTOCOL)
                        .setClusterId(clusterId)
                        .setMemberId(options.self().value())
                        .setToMemberId(to.value()))
                .build();
    }

    /**
     * Returns the sender's id if it belongs to this cluster and addresses this member. Otherwise throws a
     * {@link RefusedException}, which is a {@link ForeignClusterException} for an authentic node of another cluster.
     */
    MemberId verify(Channel channel, Frame first) {
        if (first.getBodyCase() != Frame.BodyCase.HELLO) throw new RefusedException("the first frame is not a hello");
        Hello hello = first.getHello();
        if (hello.getProtocol() != PROTOCOL)
            throw new RefusedException("protocol: " + hello.getProtocol() + " (expected: " + PROTOCOL + ")");
        MemberId member;
        try {
            member = new MemberId(hello.getMemberId());
        } catch (IllegalArgumentException e) {
            throw new RefusedException("member id: malformed");
        }
        if (options.tls().isPresent()) verifyCertificate(channel, member);
        if (!hello.getClusterId().equals(options.clusterId())) throw new ForeignClusterException(member);
        if (!hello.getToMemberId().equals(options.self().value()))
            throw new RefusedException("the peer looks for another member than " + options.self());
        return member;
    }

    private static void verifyCertificate(Channel channel, MemberId member) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null) throw new RefusedException("no TLS");
        try {
            Certificate[] chain = handler.engine().getSession().getPeerCertificates();
            Collection<List<?>> names = ((X509Certificate) chain[0]).getSubjectAlternativeNames();
            if (names != null)
                for (List<?> name : names)
                    if (name.get(0) instanceof Integer kind
                            && kind == SAN_DNS_NAME
                            && member.value().equals(name.get(1))) return;
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            throw new RefusedException("certificate: " + e.getMessage());
        }
        throw new RefusedException("certificate: does not name member " + member);
    }

    /** Thrown when a peer fails the handshake or violates the protocol. */
    static sealed class RefusedException extends RuntimeException {
        RefusedException(String message) {
            super(message);
        }
    }

    /** Thrown when a peer belongs to another cluster. */
    static final class ForeignClusterException extends RefusedException {
        private final String peer;

        ForeignClusterException(MemberId peer) {
            super(peer + " belongs to another cluster");
            this.peer = peer.value();
        }

        MemberId peer() {
            return new MemberId(peer);
        }
    }
}
