package dev.attune.services.auth;

import dev.attune.services.problems.ProblemScope;

/** An application whose instance has subscribed with a token. */
public record TokenUse(String environment, String application, String tokenId, String tokenName) {
    String address() {
        return environment + "/" + application;
    }

    ProblemScope scope() {
        return ProblemScope.ofApplication(environment, application);
    }
}
