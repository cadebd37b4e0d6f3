package dev.attune.http;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.warnings.CodedWarning;

/** The headers that a route can declare for the OpenAPI document. */
public enum ApiHeader {
    IF_MATCH("If-Match", true, "Proceeds only if the current ETag is one of these."),
    IF_NONE_MATCH("If-None-Match", true, "Proceeds only if the current ETag is none of these; * matches any."),
    REQUEST_ID(
            RequestIdHeader.NAME,
            true,
            "Makes a retry idempotent: <hexadecimal client id>-<sequence>, or any text for files."),
    ACCEPT_WARNING(CodedWarning.ACCEPT_HEADER, true, "The codes of refusals that the sender means to overrule."),
    LAST_EVENT_ID("Last-Event-ID", true, "Resumes the stream after this event."),
    ENVIRONMENT("Attune-Environment", true, "The environment of the sender."),
    CONTENT_ENCODING("Content-Encoding", true, "gzip for a compressed body."),
    REVISION(Reply.REVISION_HEADER, false, "The revision that was read or written."),
    ETAG("ETag", false, "The value for If-Match and If-None-Match."),
    RELEASE("Attune-Release", false, "The number of the release."),
    RELEASE_KIND("Attune-Release-Kind", false, "The kind of the release."),
    SHA256("Attune-Sha256", false, "The SHA-256 digest of the content."),
    VERSION("Attune-Version", false, "The number of writes to the key since it was created."),
    FILES("Attune-Files", false, "The number of files in the archive."),
    WARNING(
            "Attune-Warning",
            false,
            "A problem that did not stop the write, such as an instance that did not respond."),
    CODED_WARNINGS(CodedWarning.HEADER, false, "A JSON array of warnings, each with a code and a message."),
    WRITE("Attune-Write", false, "The number of the write, as in the history. Absent if nothing has changed."),
    DELIVERY("Attune-Delivery", false, "How many instances applied the write, if they voted on it."),
    VOTES("Attune-Votes", false, "How many instances accepted a checked write. 0 means that nobody checked it."),
    ROLLOUT("Attune-Rollout", false, "With status 202: ENV/NUMBER of the rollout that decides the write's outcome."),
    QUEUED(ProtectedWrites.QUEUED_HEADER, false, "With status 429: the write waits for its turn. Retry at once."),
    CONTENT_DISPOSITION("Content-Disposition", false, "The suggested file name."),
    SET_COOKIE("Set-Cookie", false, "Sets or removes the session cookie."),
    RETRY_AFTER("Retry-After", false, "The seconds to wait before a retry."),
    WWW_AUTHENTICATE("WWW-Authenticate", false, "The authentication scheme, with status 401.");

    private final String fieldName;
    private final boolean inRequest;
    private final String description;

    ApiHeader(String fieldName, boolean inRequest, String description) {
        this.fieldName = fieldName;
        this.inRequest = inRequest;
        this.description = description;
    }

    public String fieldName() {
        return fieldName;
    }

    /** Returns true for a request header and false for a response header. */
    public boolean inRequest() {
        return inRequest;
    }

    public String description() {
        return description;
    }
}
