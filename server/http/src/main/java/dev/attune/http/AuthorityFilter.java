package dev.attune.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * Replaces a malformed {@code :authority}, for which Vert.x would reset the stream. etcd's Go clients put a URL or a list of endpoints there.
 * Runs on the connection's event loop.
 */
final class AuthorityFilter extends Http2FrameListenerDecorator {
    private AuthorityFilter(Http2FrameListener next) {
        super(next);
    }

    /** Adds the filter to a new connection, if that uses HTTP/2. */
    static void install(HttpConnection connection) {
        Http2ConnectionHandler http2 =
                ((ConnectionBase) connection).channel().pipeline().get(Http2ConnectionHandler.class);
        if (http2 != null)
            http2.decoder().frameListener(new AuthorityFilter(http2.decoder().frameListener()));
    }

    // Netty's decoder calls this overload also for frames without a priority.
    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int streamId,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endsStream)
            throws Http2Exception {
        CharSequence authority = headers.authority();
        // Without a port, Origins uses the socket's address instead.
        if (authority != null && HostAndPort.parseAuthority(authority.toString(), -1) == null)
            headers.authority("localhost");
        super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endsStream);
    }
}
