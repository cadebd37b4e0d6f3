package dev.attune.client.websocket;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Thrown when the server responds to the handshake with a status other than 101. */
public final class NotUpgradedException extends IOException {
    private static final long serialVersionUID = 1;

    private static final Pattern DESCRIPTION = Pattern.compile("error_description=\"([ !#-~]+)\"");

    private final int status;
    private final String challenge;

    NotUpgradedException(int status, String challenge) {
        super("answered HTTP " + status);
        this.status = status;
        this.challenge = challenge;
    }

    public int status() {
        return status;
    }

    /** Returns why the server refused the token, if its {@code WWW-Authenticate} header says so. */
    public Optional<String> findTokenProblem() {
        return DESCRIPTION.matcher(challenge).results().findFirst().map(each -> each.group(1));
    }
}
