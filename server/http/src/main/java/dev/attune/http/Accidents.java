package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Refuses an evident accident in the request that this thread serves, unless its sender has accepted the warning's code. */
public final class Accidents {
    record ProtocolWrite(Principal caller, String command, Set<WarningCode> accepted) {}

    private Accidents() {}

    /**
     * Runs a write of a protocol that has no option to accept a code.
     *
     * @param command the CLI's arguments for the same write, which a refusal names
     * @param accepted the codes of what this operation of the protocol does by definition
     */
    public static <T> T runWithoutOption(
            Principal caller, String command, Set<WarningCode> accepted, Supplier<T> write) {
        return CallContext.run(call -> call.protocolWrite = new ProtocolWrite(caller, command, accepted), write);
    }

    /**
     * Fails with {@code FAILED_PRECONDITION} unless the code is accepted. A background task has no sender, and is not refused.
     *
     * @param message whole sentences
     */
    public static void refuse(WarningCode code, String message) {
        if (findCaller().isEmpty() || isAccepted(code)) return;
        ProtocolWrite write = CallContext.current().protocolWrite;
        String advice = write != null
                ? " If that is intended, use the CLI: attune " + write.command + " --accept-warning " + code.word()
                : " If that is intended, add --accept-warning " + code.word();
        throw new AttuneException(ErrorCode.FAILED_PRECONDITION, message + advice);
    }

    public static boolean isAccepted(WarningCode code) {
        ProtocolWrite write = CallContext.current().protocolWrite;
        if (write != null) return write.accepted.contains(code);
        return CallContext.findRequest()
                .flatMap(request -> request.header(CodedWarning.ACCEPT_HEADER))
                .filter(codes -> Arrays.stream(codes.split(",", -1))
                        .anyMatch(each -> each.strip().equals(code.word())))
                .isPresent();
    }

    /** Returns the sender of the request, so that a refusal names only what the sender may see. */
    public static Optional<Principal> findCaller() {
        ProtocolWrite write = CallContext.current().protocolWrite;
        return write != null
                ? Optional.of(write.caller)
                : CallContext.findRequest().map(Request::principal);
    }
}
