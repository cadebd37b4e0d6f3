package dev.attune.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.transport.wire.Failure;
import dev.attune.transport.wire.Frame;
import dev.attune.transport.wire.Request;
import dev.attune.transport.wire.Response;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The accepting end of a connection, which serves a peer's requests. Runs on the connection's event loop. */
final class InboundLink extends SimpleChannelInboundHandler<Frame> {
    private final NettyPeerTransport transport;
    private final PeerOptions options;
    private final Handshake handshake;
    private final FrameDecoder decoder;
    private final SendQueueMeter queued;
    private @Nullable MemberId peer;
    private @Nullable Future<?> helloDeadline;

    InboundLink(NettyPeerTransport transport, PeerOptions options, Handshake handshake, FrameDecoder decoder) {
        this.transport = transport;
        this.options = options;
        this.handshake = handshake;
        this.decoder = decoder;
        this.queued = transport.createQueueMeter();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        helloDeadline = context.executor()
                .schedule(() -> closeUnlessKnown(context.channel()), Handshake.MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    private void closeUnlessKnown(Channel channel) {
        if (peer == null) channel.close();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame frame) {
        MemberId from = peer;
        if (from == null) {
            MemberId member = handshake.verify(context.channel(), frame);
            peer = member;
            if (helloDeadline != null) helloDeadline.cancel(false);
            decoder.admit(options.frameBytesMax());
            context.writeAndFlush(FrameEncoder.encode(context.alloc(), handshake.hello(member)));
            transport.inboundOpened(member, context.channel());
            return;
        }
        switch (frame.getBodyCase()) {
            case REQUEST -> handleRequest(context.channel(), from, frame.getRequest());
            case MESSAGE -> handleMessage(from, frame);
            default -> throw new Handshake.RefusedException("unexpected frame: " + frame.getBodyCase());
        }
    }

    private void handleMessage(MemberId from, Frame frame) {
        PeerTransport.Handler handler = transport.handler(frame.getMessage().getService());
        if (handler != null) {
            var unused = handler.handle(from, frame.getMessage().getPayload().toByteArray());
        }
    }

    private void handleRequest(Channel channel, MemberId from, Request request) {
        PeerTransport.Handler handler = transport.handler(request.getService());
        CompletableFuture<byte[]> answer;
        if (handler == null) {
            answer = CompletableFuture.failedFuture(
                    new AttuneException(ErrorCode.UNAVAILABLE, "service " + request.getService() + " is not served"));
        } else {
            answer = invokeHandler(handler, from, request.getPayload());
        }
        answer.whenComplete((result, failure) -> respond(channel, request.getId(), result, failure));
    }

    private static CompletableFuture<byte[]> invokeHandler(
            PeerTransport.Handler handler, MemberId from, ByteString payload) {
        try {
            return handler.handle(from, payload.toByteArray());
        } catch (RuntimeException e) {
            // A failing handler must not close the connection, which all services share.
            return CompletableFuture.failedFuture(e);
        }
    }

    private void respond(Channel channel, long id, byte @Nullable [] result, @Nullable Throwable failure) {
        Response.Builder response = Response.newBuilder().setId(id);
        if (failure != null) response.setFailure(describe(failure));
        else if (result == null || result.length > options.frameBytesMax() - 64)
            response.setFailure(describe(new AttuneException(
                    ErrorCode.TOO_LARGE, "answer: " + (result == null ? "none" : result.length + " bytes"))));
        else if (!queued.tryAdd(result.length))
            // As after a timeout, the request may have taken effect.
            response.setFailure(describe(new AttuneException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "member " + options.self() + " dropped its response, because its send queue is full")));
        else response.setPayload(UnsafeByteOperations.unsafeWrap(result));
        int counted = response.getPayload().size();
        Frame frame = Frame.newBuilder().setResponse(response).build();
        channel.eventLoop().execute(() -> {
            if (channel.isActive())
                channel.writeAndFlush(FrameEncoder.encode(channel.alloc(), frame))
                        .addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
                        .addListener(sent -> queued.remove(counted));
            else queued.remove(counted);
        });
    }

    private static Failure describe(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        ErrorCode code = cause instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
        String message = String.valueOf(cause.getMessage());
        return Failure.newBuilder()
                .setCode(code.number())
                .setMessage(message.length() > 1000 ? message.substring(0, 1000) : message)
                .build();
    }

    /** Applies backpressure: stops reading from a peer that does not read its responses. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (helloDeadline != null) helloDeadline.cancel(false);
        if (peer != null) transport.inboundClosed(peer, context.channel());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof Handshake.ForeignClusterException foreign) {
            transport.foreignNodes().recordCall(foreign.peer());
            context.writeAndFlush(FrameEncoder.encode(context.alloc(), handshake.refusal(foreign.peer())));
        }
        context.close();
    }
}
