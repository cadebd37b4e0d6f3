package dev.attune.http;

import dev.attune.api.problem.Problem;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Converts failures to RFC 9457 problem documents, with a stable {@code code} and advice for the caller. */
public final class Problems {
    private static final String CHALLENGE = "Bearer realm=\"attune\"";

    private Problems() {}

    /** Returns the problem document for a failure. An unexpected exception reveals no internal details. */
    public static Reply reply(Throwable failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof RetryLaterException later)
            return describe(status(later.code()), later.code(), String.valueOf(later.getMessage()), next(later.code()))
                    .header("Retry-After", Long.toString(later.seconds()));
        if (cause instanceof IdentityTokenException refused)
            return describe(
                            status(refused.code()),
                            refused.code(),
                            String.valueOf(refused.getMessage()),
                            next(refused.code()))
                    .header(
                            "WWW-Authenticate",
                            CHALLENGE + ", error=\"invalid_token\", error_description=\"" + refused.getMessage()
                                    + "\"");
        if (cause instanceof WriteQueuedException queued)
            return reply(queued.code(), String.valueOf(queued.getMessage()))
                    .header(ApiHeader.QUEUED.fieldName(), "true");
        if (cause instanceof Preconditions.FailedException failed)
            return reply(412, failed.code(), String.valueOf(failed.getMessage()), next(failed.code()));
        if (cause instanceof AttuneException known) return reply(known.code(), String.valueOf(known.getMessage()));
        return reply(ErrorCode.INTERNAL, "The server failed; its log has the cause.");
    }

    public static Reply reply(ErrorCode code, String detail) {
        return reply(status(code), code, detail, next(code));
    }

    private static Reply describe(int status, ErrorCode code, String detail, String next) {
        String type =
                "urn:attune:problem:" + code.name().toLowerCase(Locale.ROOT).replace('_', '-');
        var problem = new Problem(
                type,
                title(code),
                status,
                detail,
                code.name(),
                next,
                code.retry().name());
        return Reply.bytes(status, "application/problem+json", Json.write(problem));
    }

    static Reply reply(int status, ErrorCode code, String detail, String next) {
        Reply reply = describe(status, code, detail, next);
        if (code == ErrorCode.OVERLOADED || code == ErrorCode.UNAVAILABLE || code == ErrorCode.NOT_LEADER)
            reply = reply.header("Retry-After", "1");
        if (code == ErrorCode.UNAUTHENTICATED) reply = reply.header("WWW-Authenticate", CHALLENGE);
        return reply;
    }

    /** Returns the failure without its {@link CompletionException} wrappers. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) cause = cause.getCause();
        return cause;
    }

    /** Returns a handler for {@code exceptionally} that replaces a failure with one of these codes, and passes any other on. */
    public static <T> Function<Throwable, T> recover(Function<AttuneException, T> handler, ErrorCode... codes) {
        return failure -> {
            if (unwrap(failure) instanceof AttuneException known
                    && List.of(codes).contains(known.code())) return handler.apply(known);
            throw new CompletionException(unwrap(failure));
        };
    }

    /** The HTTP status of a code. */
    public static int status(ErrorCode code) {
        return switch (code) {
            case INVALID_ARGUMENT -> 400;
            case NOT_FOUND, LEASE_NOT_FOUND -> 404;
            case CONFLICT, ALREADY_EXISTS, ALREADY_APPLIED -> 409;
            case COMPACTED, FUTURE_REVISION -> 410;
            case TOO_LARGE -> 413;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_LEADER, UNAVAILABLE -> 503;
            case OVERLOADED -> 429;
            case OUTCOME_UNKNOWN, DEADLINE_EXCEEDED -> 504;
            case NO_SPACE -> 507;
            case FAILED_PRECONDITION -> 412;
            case INTERNAL -> 500;
        };
    }

    private static String title(ErrorCode code) {
        String words = code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    /** Returns one line of advice on what the caller should do next. */
    public static String next(ErrorCode code) {
        return switch (code) {
            case INVALID_ARGUMENT -> "Correct the request; repeating it unchanged fails again.";
            case NOT_FOUND -> "Check the name.";
            case CONFLICT -> "Read the current state, then decide and try again.";
            case COMPACTED -> "Read the current state and continue from its revision.";
            case FUTURE_REVISION -> "Ask for a revision that exists, or leave it out for the newest.";
            case LEASE_NOT_FOUND -> "Grant a new lease.";
            case ALREADY_EXISTS -> "Choose another name, or use the existing one.";
            case TOO_LARGE -> "Make the request smaller or split it.";
            case UNAUTHENTICATED -> "Send 'Authorization: Bearer <token>' with a valid token.";
            case PERMISSION_DENIED -> "Ask an administrator for access, or use another token.";
            case NOT_LEADER, UNAVAILABLE -> "Wait a moment and repeat, here or at another node; nothing was applied.";
            case OVERLOADED -> "Wait as Retry-After says and repeat; nothing was applied.";
            case OUTCOME_UNKNOWN ->
                "Read the state to see whether it was applied; repeat only with the same Attune-Request-Id.";
            case NO_SPACE -> "Add or free space, then retry; nothing was applied.";
            case FAILED_PRECONDITION -> "Resolve the cause that this message names; until then a retry fails too.";
            case ALREADY_APPLIED -> "Nothing to do: the request took effect earlier. Read the state for its result.";
            case INTERNAL -> "Look in the server's log.";
            case DEADLINE_EXCEEDED -> "Repeat with a longer deadline; nothing was applied.";
        };
    }
}
