package dev.attune.services.base.problems;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import java.util.List;

/**
 * What a problem is about, which decides who sees it and which channels get it.
 *
 * @param environment empty for the server cluster
 * @param applications empty for the whole environment
 * @param restricted whether only the administrators of the environment or the cluster see it
 */
public record ProblemScope(String environment, List<String> applications, boolean restricted) {
    public static final ProblemScope CLUSTER = new ProblemScope("", List.of(), false);
    public static final ProblemScope ADMINISTRATORS = new ProblemScope("", List.of(), true);

    public ProblemScope {
        applications = List.copyOf(applications);
    }

    public static ProblemScope ofEnvironment(String environment) {
        return new ProblemScope(environment, List.of(), false);
    }

    public static ProblemScope ofApplication(String environment, String application) {
        return new ProblemScope(environment, List.of(application), false);
    }

    boolean isVisibleTo(Principal caller) {
        if (environment.isEmpty()) return caller.may(restricted ? Permission.ADMIN : Permission.READ);
        if (restricted) return caller.rights().allows(Verb.ADMIN, environment, "", "");
        if (applications.isEmpty()) return caller.rights().readsAllOf(environment);
        return applications.stream().allMatch(each -> caller.rights().allowsAll(Verb.READ, environment, each));
    }
}
