package dev.attune.client.session;

import dev.attune.client.websocket.Dial;
import dev.attune.client.websocket.NotUpgradedException;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.SessionProtocol;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Describes why a connection to a node failed. The messages never contain a credential. */
final class ConnectFailureMessages {
    static final String EXPECTED_PROTOCOL = " (expected: an Attune server that supports " + SessionProtocol.SUBPROTOCOL
            + "; upgrade the nodes before their clients)";

    private static final String TIMED_OUT = "no answer in time";

    private ConnectFailureMessages() {}

    /** Returns the authentication or permission error from the node, or null for any other failure. */
    static @Nullable AttuneException of(Throwable failure, String member) {
        for (Throwable each = failure; each != null; each = each.getCause())
            if (each instanceof NotUpgradedException answer) {
                int status = answer.status();
                if (status == 401)
                    return new AttuneException(
                            ErrorCode.UNAUTHENTICATED,
                            member + " refuses the token: "
                                    + answer.findTokenProblem().orElse("it is missing, unknown, revoked or expired"));
                if (status == 403)
                    return new AttuneException(
                            ErrorCode.PERMISSION_DENIED,
                            member
                                    + " denies the connection (HTTP 403): check the token's permissions and any proxy in between");
            }
        return null;
    }

    /** Returns whether a connection failed in the way that it does at a node with too many handshakes. */
    static boolean indicatesOverload(String reason) {
        return reason.endsWith(TIMED_OUT) || reason.endsWith(Dial.CLOSED_IN_HANDSHAKE);
    }

    private static String explain(int status) {
        return switch (status) {
            case 400 -> EXPECTED_PROTOCOL;
            case 426 -> " (a proxy must forward the headers Upgrade and Connection)";
            case 502, 504 -> " (a proxy got no response from the node)";
            default -> " (expected: an Attune server)";
        };
    }

    @SuppressWarnings("ReferenceEquality")
    static String reason(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause() != root) root = root.getCause();
        if (root instanceof AttuneException known) return String.valueOf(known.getMessage());
        if (root instanceof NotUpgradedException answer) return root.getMessage() + explain(answer.status());
        if (root instanceof SocketTimeoutException) return TIMED_OUT;
        if (root instanceof UnknownHostException) return "unknown host";
        if (root instanceof ConnectException) return "not reachable";
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }
}
