package dev.attune.services.base.problems;

import dev.attune.api.health.Finding;

/**
 * A finding of a source. Its text reaches chat channels, so it must not quote a value.
 */
public record OpenProblem(ProblemScope scope, Finding finding) {

    boolean isHarm() {
        return finding.code().equals(Finding.HARM);
    }

    /** Returns its identity across rounds and nodes. Advice that becomes a problem is a new entry. */
    String id() {
        return finding.severity().word() + "/" + finding.code() + "/" + scope.environment() + "/" + finding.subject();
    }
}
