package dev.attune.cli.migration;

import java.util.HashSet;
import java.util.Set;

/**
 * Splits a file name {@code application-profile}, in which both parts may contain dashes. A Spring Cloud Config server
 * gets both in each request. An import has to infer them from the other files in the folder.
 */
final class SpringNames {
    /** The name of the files that every application reads. */
    static final String SHARED = "application";

    private static final Set<String> USUAL_PROFILES = Set.of(
            "default",
            "dev",
            "develop",
            "development",
            "test",
            "testing",
            "ci",
            "int",
            "integration",
            "qa",
            "uat",
            "sit",
            "stage",
            "staging",
            "pre",
            "preprod",
            "prod",
            "production",
            "live",
            "local",
            "docker",
            "kubernetes",
            "k8s",
            "cloud",
            "native");

    private final Set<String> applications;
    private final Set<String> names;
    private final Set<String> profiles = new HashSet<>(USUAL_PROFILES);

    /**
     * @param names the names of all files, without extensions
     * @param applications the names that the user has declared as applications
     * @param profiles the names that the user has declared as profiles
     */
    SpringNames(Set<String> names, Set<String> applications, Set<String> profiles) {
        this.names = names;
        this.applications = applications;
        this.profiles.addAll(profiles);
        for (String each : names)
            if (each.startsWith(SHARED + "-")) this.profiles.add(each.substring(SHARED.length() + 1));
    }

    /**
     * The parts of a file name.
     *
     * @param profile empty for all profiles
     * @param guessed whether the profile was inferred only from the existence of a file for the application
     */
    record Parts(String application, String profile, boolean guessed) {}

    boolean isProfile(String name) {
        return profiles.contains(name);
    }

    Parts of(String name) {
        if (applications.contains(name)) return new Parts(name, "", false);
        if (name.startsWith(SHARED + "-")) return new Parts(SHARED, name.substring(SHARED.length() + 1), false);
        for (int dash = name.lastIndexOf('-'); dash > 0; dash = name.lastIndexOf('-', dash - 1)) {
            String rest = name.substring(dash + 1);
            if (profiles.contains(rest)) return new Parts(name.substring(0, dash), rest, false);
        }
        if (hasProfiles(name)) return new Parts(name, "", false);
        for (int dash = name.lastIndexOf('-'); dash > 0; dash = name.lastIndexOf('-', dash - 1)) {
            String before = name.substring(0, dash);
            if (names.contains(before) || applications.contains(before))
                return new Parts(before, name.substring(dash + 1), true);
        }
        return new Parts(name, "", false);
    }

    private boolean hasProfiles(String name) {
        return profiles.stream().anyMatch(each -> names.contains(name + "-" + each));
    }
}
