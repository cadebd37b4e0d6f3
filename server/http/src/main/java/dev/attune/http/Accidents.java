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
    private static final ScopedValue<ProtocolWrite> PROTOCOL_WRITE = ScopedValue.newInstance();

    private record ProtocolWrite(Principal caller, String command, Set<WarningCode> accepted) {}

    private Accidents() {}

    /**
     * Runs a write of a protocol that has no option to accept a code.
     *
     * @param command the CLI's arguments for the same write, which a refusal names
     * @param accepted the codes of what this operation of the protocol does by definition
     */
    public static <T> T runWithoutOption(
            Principal caller, String command, Set<WarningCode> accepted, Supplier<T> write) {
        return ScopedValue.where(PROTOCOL_WRITE, new ProtocolWrite(caller, command, accepted))
                .call(write::get);
    }

    /**
     * Fails with {@code FAILED_PRECONDITION} unless the code is accepted. A background task has no sender, and is not refused.
     *
     * @param message whole sentences
     */
    public static void refuse(WarningCode code, String message) {
        if (findCaller().isEmpty() || isAccepted(code)) return;
        String advice = PROTOCOL_WRITE.isBound()
                ? " If that is intended, use the CLI: attune " + PROTOCOL_WRITE.get().command + " --accept-warning "
                        + code.word()
                : " If that is intended, add --accept-warning " + code.word();
        throw new AttuneException(ErrorCode.FAILED_PRECONDITION, message + advice);
    }

    public static boolean isAccepted(WarningCode code) {
        if (PROTOCOL_WRITE.isBound()) return PROTOCOL_WRITE.get().accepted.contains(code);
        return RequestIdentity.findRequest()
                .flatMap(request -> request.header(CodedWarning.ACCEPT_HEADER))
                .filter(codes -> Arrays.stream(codes.split(",", -1))
                        .anyMatch(each -> each.strip().equals(code.word())))
                .isPresent();
    }

    /** Returns the sender of the request, so that a refusal names only what the sender may see. */
    public static Optional<Principal> findCaller() {
        return PROTOCOL_WRITE.isBound()
                ? Optional.of(PROTOCOL_WRITE.get().caller)
                : RequestIdentity.findRequest().map(Request::principal);
    }
}
