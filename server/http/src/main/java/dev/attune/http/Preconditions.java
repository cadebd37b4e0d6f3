package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Digests;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets an update name what it has read, in {@code If-Match} or {@code If-None-Match}. A route declares this, and its service calls
 * {@link #require} in the transaction that writes, with what that transaction has read. A request without these headers always passes.
 */
public final class Preconditions {
    // A tag of content is no number, because that stands for a release.
    private static final String CONTENT = "c";
    private static final int DIGITS = 20;

    private Preconditions() {}

    /** A {@code CONFLICT} with the status 412. */
    static final class FailedException extends AttuneException {
        FailedException(String message) {
            super(ErrorCode.CONFLICT, message);
        }
    }

    public static Route declareOn(Route route) {
        return route.headers(ApiHeader.IF_MATCH, ApiHeader.IF_NONE_MATCH);
    }

    private static boolean isDeclared(Request request) {
        return request.route().contract().headers().contains(ApiHeader.IF_MATCH);
    }

    /** Returns the tag of a content, without quotes. */
    public static String tagOf(Bytes content) {
        return CONTENT + Digests.sha256(content).substring(0, DIGITS);
    }

    /** Returns whether a request names a content, rather than a release. */
    public static boolean namesContent(Request request) {
        return isDeclared(request)
                && request.ifMatch().stream()
                        .flatMap(each -> each.tags().stream())
                        .anyMatch(each -> each.text().startsWith(CONTENT));
    }

    /**
     * Checks the request that this thread serves, if its route declares preconditions.
     *
     * @param current null if the thing does not exist
     */
    public static void require(@Nullable String current) {
        CallContext.findRequest().filter(Preconditions::isDeclared).ifPresent(each -> require(each, current));
    }

    /** Works like {@link #require(String)} for a route whose requests may name a release instead, which is checked elsewhere. */
    public static void requireIfNamed(String content) {
        if (CallContext.findRequest().filter(Preconditions::namesContent).isPresent()) require(content);
    }

    /** @param current null if the thing does not exist */
    public static void require(Request request, @Nullable String current) {
        Optional<EntityTags> wanted = request.ifMatch();
        if (wanted.isPresent() && (current == null || !wanted.get().matchesStrongly(current)))
            throw new FailedException("Somebody else has changed this since you read it.");
        Optional<EntityTags> unwanted = request.ifNoneMatch();
        if (unwanted.isPresent() && current != null && unwanted.get().matchesWeakly(current))
            throw new FailedException("This already exists.");
    }
}
