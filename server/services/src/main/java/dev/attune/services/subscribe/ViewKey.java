package dev.attune.services.subscribe;

import dev.attune.services.policies.PolicyTexts;
import java.util.List;
import java.util.Set;

/**
 * The parameters that determine a subscriber's content, apart from canary releases.
 *
 * @param clusters the overlays in lookup order; the first that has a file supplies it
 * @param files names of interest; empty for all
 * @param reader how the content is presented
 */
record ViewKey(List<String> clusters, Set<String> files, Reader reader) {
    /** A view in which secret values are masked and placeholders resolved. */
    ViewKey(List<String> clusters, Set<String> files) {
        this(clusters, files, Reader.PLAIN);
    }

    ViewKey {
        clusters = List.copyOf(clusters);
        files = Set.copyOf(files);
    }

    boolean sees(String file) {
        if (!files.isEmpty()) return files.contains(file);
        // A policy configures Attune, not the application.
        return !file.endsWith(PolicyTexts.SUFFIX);
    }
}
