package dev.attune.services.auth;

import dev.attune.services.base.problems.ProblemScope;

/**
 * An application whose instance has subscribed with a token.
 *
 * @param follower whether the instance only receives updates, as {@code attune application watch} does
 */
public record TokenUse(String environment, String application, String tokenId, String tokenName, boolean follower) {
    String address() {
        return environment + "/" + application;
    }

    ProblemScope scope() {
        return ProblemScope.ofApplication(environment, application);
    }
}
