package dev.attune.model.session;

/**
 * The names and limits of the session protocol between the SDK and a node. Sizes are in bytes.
 *
 * <h2>Design</h2>
 *
 * <p>A client has one WebSocket to one node. The node starts with {@link ServerFrame.Hello}, whose cluster id lets the
 * client refuse a different cluster. Each WebSocket message is a batch of frames: those that were queued while the
 * previous message was being written. A lone frame is sent at once, and batches grow with the load.
 *
 * <p>The client gives each {@link ClientFrame} an id, which every response repeats. There are two kinds of exchange:
 *
 * <ul>
 *   <li>A <b>call</b> gets one response, in any order. A write carries a request id, and a release names the release
 *       that it replaces, so the client can retry both on any node.
 *   <li>A <b>stream</b> is a watch or a subscription. The client grants it credit in bytes, so a slow listener pauses
 *       its own stream and not the connection. Rollout directives travel on the subscription, after the updates that
 *       precede them. Votes, status reports and metrics go back under the subscription's id.
 * </ul>
 *
 * <p>A session cannot be resumed. After a reconnection, the client reopens each stream from its last revision and
 * retries the pending calls until their deadlines. This is why any node can take over from any other.
 *
 * <p>The protocol grows in two ways. A new frame or field needs a new subprotocol, which the WebSocket handshake
 * negotiates. An optional notice is a failure frame with a reserved id, which a client that does not know it ignores.
 */
public final class SessionProtocol {
    /** The path of the session endpoint. */
    public static final String PATH = "/api/v1/session";

    /** The WebSocket subprotocol. An incompatible protocol change needs a new name. */
    public static final String SUBPROTOCOL = "attune.v1.receipts";

    /** The maximum size of a client frame. The largest file fits into one frame. */
    public static final int CLIENT_FRAME_BYTES_MAX = 3 * 1024 * 1024;

    /** The maximum size of a client message. */
    public static final int CLIENT_MESSAGE_BYTES_MAX = 4 * 1024 * 1024;

    /** The maximum size of a server message. A larger response is refused with {@code TOO_LARGE}. */
    public static final int SERVER_MESSAGE_BYTES_MAX = 64 * 1024 * 1024;

    /** Gathered frames are sent as one message up to about this size, so that a large batch does not delay others. */
    public static final int BATCH_BYTES_TARGET = 256 * 1024;

    /** The maximum number of pending operations in a session. Further operations are refused with {@code OVERLOADED}. */
    public static final int IN_FLIGHT_MAX = 16 * 1024;

    /** The maximum total number of watches and subscriptions in a session. */
    public static final int STREAMS_MAX = 1000;

    /**
     * A reserved id for a failure frame that carries a notice instead of an error. The message is the leader's
     * {@code host:port}. A node sends this notice when it forwards many writes. A client may ignore it.
     */
    public static final long LEADER_HINT_ID = Long.MAX_VALUE;

    /**
     * A reserved id for a failure frame that carries a notice instead of an error. The frame precedes the hello. Its
     * message lists, separated by commas, the clusters whose clients may switch to this restored cluster. It is sent
     * only after an administrator accepted the restore; a client may ignore it.
     */
    public static final long PREDECESSORS_ID = Long.MAX_VALUE - 1;

    /**
     * A reserved id for a failure frame that carries a notice instead of an error. Its message lists the cluster's
     * nodes as {@link NodeLoad}s; a client may ignore it.
     */
    public static final long NODES_ID = Long.MAX_VALUE - 2;

    /**
     * A reserved id for a failure frame that carries a notice instead of an error. A read replica sends it when it
     * loses or regains contact with the leader. The retry delay is the age of the replica's data in milliseconds, or 0
     * if the data is current.
     */
    public static final long DATA_AGE_ID = Long.MAX_VALUE - 3;

    /** The reason with which a node closes a new connection until it has caught up. Clients compare it, so it must not change. */
    public static final String CATCHING_UP = "it is catching up with the leader";

    private SessionProtocol() {}
}
